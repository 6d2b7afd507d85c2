server:
  port: 8790
  # The demo has no authentication, so it accepts only local connections.
  address: 127.0.0.1
spring:
  application:
    name: bikesvc
  config:
    # Reads properties from /config/bikesvc in ZooKeeper. They override this file, and can change at run time.
    # The import is optional only because this file has all that the demo needs. A real application writes "zookeeper:".
    import: "optional:zookeeper:"
  lifecycle:
    # At shutdown, requests in progress get this time to finish and release their locks.
    timeout-per-shutdown-phase: 8s
  threads:
    virtual:
      enabled: true
  cloud:
    loadbalancer:
      # Roster already keeps the instances in memory. Spring Cloud's default cache would only log a warning.
      cache:
        enabled: false
    zookeeper:
      connect-string: 127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183
      session-timeout: 10s
      # If ZooKeeper is unreachable at startup, the import above waits this long.
      connection-timeout: 3s
      discovery:
        # Registers the address on which the server listens.
        instance-host: ${server.address}
  datasource:
    url: jdbc:h2:mem:bikes;DB_CLOSE_DELAY=-1
    username: sa
    hikari:
      # A small pool is enough: a rental takes a connection only after it has acquired its lock.
      maximum-pool-size: 8
      # In milliseconds. H2 needs several seconds to open a database file that a killed process was using.
      connection-timeout: 20000
  sql:
    init:
      # Only for the demo's own database: this runs all scripts at each start. In a real one, use migrations.
      mode: always
      schema-locations: classpath:schema.sql, classpath:io/roster/fencing/schema.sql
  mvc:
    problemdetails:
      enabled: true
roster:
  ssl:
    # Rejects a PEM key that does not match its certificate, as when only one of the two files has been renewed.
    verify-all-bundles: true
  locks:
    client:
      urls: http://127.0.0.1:8770
      # If an instance dies, its locks expire after this time.
      ttl: 10s
      # How long a request for a lock is retried while the lock service is unreachable.
      patience: 5s
ride:
  price: "2.50"
stocktaking:
  # "-" switches the task off.
  cron: "*/15 * * * * *"
bookkeeping:
  cron: "0 0 4 * * *"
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
