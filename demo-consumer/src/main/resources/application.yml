server:
  port: 8780
  # The demo has no authentication, so it accepts only local connections.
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
      # One instance of bikesvc serves the demo's H2 database. If it stops, another instance takes over.
      # bikesvc waits up to 20 s for that, so this timeout must be longer.
      read-timeout: 25s
  cloud:
    loadbalancer:
      # Roster already keeps the instances in memory. Spring Cloud's default cache would only log a warning.
      cache:
        enabled: false
      retry:
        # Retries 503, which any instance can return while another one takes over the database.
        # The status 500 of a faulty instance is not retried.
        retryable-status-codes: 503
        max-retries-on-next-service-instance: 2
    zookeeper:
      connect-string: 127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183
      session-timeout: 10s
      discovery:
        # This application only calls services, so it does not register itself.
        register: false
  mvc:
    problemdetails:
      enabled: true
roster:
  ssl:
    # Rejects a PEM key that does not match its certificate, as when only one of the two files has been renewed.
    verify-all-bundles: true
  discovery:
    # Reads the instances of bikesvc at startup, so that the web page can list them before the first call.
    services: bikesvc
  lanes:
    # Requests enter the demo here, so this application gives each lane its share.
    gateway: true
    allowed: "*"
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
