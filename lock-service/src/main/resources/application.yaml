server:
  port: 8770
  # Without credentials (roster.access) it starts on loopback addresses only.
  address: 127.0.0.1
  shutdown: graceful
  tomcat:
    # A client that sends half a request, or does not read the answer, loses the connection.
    connection-timeout: 10s
    # Load balancers keep an idle connection for 60 seconds. The service must not close it first.
    keep-alive-timeout: 75s
    # New connections wait here while idle ones are closed to make room.
    accept-count: 1024
    # A client that acquires and gives back keeps its connection.
    max-keep-alive-requests: -1
    # Each connection with a waiting call keeps a buffer of this size.
    max-http-response-header-size: 4KB

spring:
  application:
    name: lock-service
  # Each of these would inspect all methods of all beans at the start, and find nothing.
  aop:
    auto: false
  autoconfigure:
    exclude: org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration
  threads:
    virtual:
      enabled: true
  lifecycle:
    timeout-per-shutdown-phase: 20s
  cloud:
    discovery:
      client:
        composite-indicator:
          enabled: false
    zookeeper:
      connect-string: 127.0.0.1:2181
      session-timeout: 10s
      connection-timeout: 5s
      # Without an ensemble the service starts all the same, and answers 503 until there is one.
      block-until-connected-wait: 2
  mvc:
    formcontent:
      filter:
        # No call takes a form.
        enabled: false
  jackson:
    deserialization:
      fail-on-unknown-properties: true
    read:
      strict-duplicate-detection: true
    factory:
      constraints:
        read:
          # No request of this API is larger, and nothing else is read with this mapper.
          max-document-length: 65536
          max-nesting-depth: 20

roster:
  ssl:
    # A half-written renewal must not replace a working key.
    verify-all-bundles: true

management:
  endpoints:
    web:
      exposure:
        include: health, info, prometheus
  endpoint:
    health:
      probes:
        enabled: true
      show-details: when-authorized
      roles: viewer
      group:
        liveness:
          include: livenessState, eventThread
        readiness:
          include: readinessState, ensemble
  health:
    # It asks the ensemble with retries, for minutes when there is none; 'ensemble' does not.
    zookeeper:
      enabled: false
    refresh:
      enabled: false
    diskspace:
      enabled: false
    ssl:
      enabled: false
  metrics:
    tags:
      application: lock-service
  info:
    process:
      enabled: true
    java:
      enabled: true

springdoc:
  # Everybody may read the documents, and springdoc would build and keep one for each Accept-Language.
  allowed-locales: en
  model-converters:
    java-nullable-property-customizer:
      enabled: true
  api-docs:
    enabled: true
  swagger-ui:
    enabled: true
    path: /swagger-ui.html

logging:
  level:
    # A line for each client that leaves in the middle of an answer. Errors are logged.
    io.roster.http.problem.ProblemAdvice: error
    # A stack trace for each broken request, and for each reader that leaves while its stream begins.
    org.apache.coyote.http11.Http11Processor: warn
    org.apache.catalina.connector.CoyoteAdapter: warn
    # They log each attempt to connect; the loss and the return of the ensemble are logged once, elsewhere.
    org.apache.zookeeper: error
    org.apache.zookeeper.ClientCnxnSocketNetty: off
    org.apache.zookeeper.client.HostConnectionManager: off
    org.apache.curator: error
    org.apache.curator.ConnectionState: off
    org.apache.curator.framework.imps.CuratorFrameworkImpl: off
