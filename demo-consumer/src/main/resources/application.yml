server:
  port: 8780
  # Nobody is asked for credentials, so nobody else may connect.
  address: 127.0.0.1
spring:
  application:
    name: demo-consumer
  lifecycle:
    timeout-per-shutdown-phase: 8s
  threads:
    virtual:
      enabled: true
  http:
    clients:
      connect-timeout: 1s
      # When the instance of bikesvc that serves the database stops, requests wait until another one has opened it.
      # That can take several seconds, and bikesvc waits for up to 20.
      read-timeout: 25s
  cloud:
    loadbalancer:
      # The lists of Roster are in memory, and Spring Cloud warns about its default cache.
      cache:
        enabled: false
      retry:
        # When the database moves, a query in progress can end with 503, at each instance. A sick instance answers 500.
        retryable-status-codes: 503
        max-retries-on-next-service-instance: 2
    zookeeper:
      connect-string: 127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183
      session-timeout: 10s
      discovery:
        # It finds others, and nobody looks for it.
        register: false
  mvc:
    problemdetails:
      enabled: true
roster:
  ssl:
    # A half-written renewal must not replace a working key.
    verify-all-bundles: true
  discovery:
    # The page shows them before the first ride.
    services: bikesvc
management:
  endpoints:
    web:
      exposure:
        include: health, info, prometheus, roster
  endpoint:
    health:
      show-details: always
      probes:
        enabled: true
  info:
    process:
      enabled: true
springdoc:
  swagger-ui:
    path: /swagger-ui.html
