server:
  port: 8790
  # Nobody is asked for credentials, so nobody else may connect.
  address: 127.0.0.1
spring:
  application:
    name: bikesvc
  config:
    # What stands in /config/bikesvc goes before what stands here, and may change.
    import: "optional:zookeeper:"
  lifecycle:
    # A rental that holds its lock may end before the process does.
    timeout-per-shutdown-phase: 8s
  threads:
    virtual:
      enabled: true
  cloud:
    loadbalancer:
      # The lists of Roster are in memory, and Spring Cloud warns about its default cache.
      cache:
        enabled: false
    zookeeper:
      connect-string: 127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183
      session-timeout: 10s
      # How long the start waits for each context of the import above where no ensemble answers.
      connection-timeout: 3s
      discovery:
        # Loopback is where it listens.
        instance-host: ${server.address}
  datasource:
    url: jdbc:h2:mem:bikes;DB_CLOSE_DELAY=-1
    username: sa
    hikari:
      # Nobody rents while waiting for a connection: the lock comes first.
      maximum-pool-size: 8
      # Milliseconds: longer than it takes to open a file that a killed process had open.
      connection-timeout: 20000
  sql:
    init:
      mode: always
      schema-locations: classpath:schema.sql, classpath:io/roster/fencing/schema.sql
  mvc:
    problemdetails:
      enabled: true
roster:
  ssl:
    # A half-written renewal must not replace a working key.
    verify-all-bundles: true
  locks:
    client:
      urls: http://127.0.0.1:8770
      # How long a bike is locked by an instance that died.
      ttl: 10s
      # How long a rental goes on while no replica answers.
      patience: 5s
ride:
  price: "2.50"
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
