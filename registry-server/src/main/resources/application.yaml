server:
  port: 8760
  # Without credentials (roster.access) it starts on loopback addresses only.
  address: 127.0.0.1
  tomcat:
    # A client that sends half a request, or does not read the answer, loses the connection.
    connection-timeout: 10s
    # Load balancers keep an idle connection for 60 seconds. The service must not close it first.
    keep-alive-timeout: 75s
    # New connections wait here while idle ones are closed to make room.
    accept-count: 1024
    # Who asks again and again keeps its connection.
    max-keep-alive-requests: -1
  servlet:
    register-default-servlet: false
spring:
  application:
    name: registry-server
  # Each of these would inspect all methods of all beans at the start, and find nothing.
  aop:
    auto: false
  autoconfigure:
    exclude: org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration
  threads:
    virtual:
      enabled: true
  web:
    resources:
      cache:
        cachecontrol:
          # The console's files are kept by the browser, and asked for again each time.
          no-cache: true
  mvc:
    # Nothing listens to this event of each request.
    publish-request-handled-events: false
    formcontent:
      filter:
        # No call takes a form.
        enabled: false
  jackson:
    deserialization:
      fail-on-unknown-properties: true
    read:
      strict-duplicate-detection: true
  cloud:
    loadbalancer:
      # The registry calls no service by its name.
      enabled: false
    zookeeper:
      discovery:
        # It shows who is registered; it is no instance itself.
        register: false
roster:
  ssl:
    # A half-written renewal must not replace a working key.
    verify-all-bundles: true
  discovery:
    # It shows the instances of all services.
    services: "*"
  access:
    # A znode has up to a megabyte, which is a third more in Base64.
    max-body-size: 2MB
  embedded:
    data-dir: ${user.home}/.roster/ensemble
management:
  endpoints:
    web:
      exposure:
        include: health, info, prometheus
  endpoint:
    health:
      probes:
        enabled: true
      group:
        # A process that waits for the ensemble is alive.
        liveness:
          include: livenessState, eventThread
        readiness:
          include: readinessState, directory
  info:
    process:
      enabled: true
springdoc:
  # Everybody may read the documents, and springdoc would build and keep one for each Accept-Language.
  allowed-locales: en
  model-converters:
    java-nullable-property-customizer:
      enabled: true
  default-produces-media-type: application/json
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
    # Pages of settings at each start, and a line for each probe of the embedded member.
    org.apache.zookeeper: warn
    # A stack trace for each attempt to connect. The cause is logged once, elsewhere.
    org.apache.zookeeper.ClientCnxnSocketNetty: off
    org.apache.zookeeper.client.HostConnectionManager: off
    org.apache.zookeeper.client.StaticHostProvider: off
    org.apache.curator: warn
    org.apache.curator.retry.ExponentialBackoffRetry: error
    # Whoever asks for the wrong thing is told so; it is nothing for this log.
    org.springframework.web.servlet.PageNotFound: error
