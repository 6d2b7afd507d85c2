# The differences to the application.yaml of the registry server.
server:
  tomcat:
    # Each connection with a waiting call keeps a buffer of this size.
    max-http-response-header-size: 4KB
spring:
  application:
    name: roster
  autoconfigure:
    exclude:
      - org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration
      # The lock client is in this jar for the command "roster lock" only.
      - io.roster.locks.spring.LockClientAutoConfiguration
      - io.roster.locks.spring.WithLockAutoConfiguration
  lifecycle:
    timeout-per-shutdown-phase: 20s
roster:
  embedded:
    # --members on the command line.
    members: ${members:}
management:
  endpoint:
    health:
      group:
        readiness:
          include: readinessState, directory, ensemble
springdoc:
  group-configs:
    - group: registry
      packages-to-scan: io.roster.registry
logging:
  level:
    # A stack trace for each attempt to connect, and the lock service makes up to 50 in a second.
    # The loss and the return of the ensemble are logged once, elsewhere.
    org.apache.zookeeper.ClientCnxn: error
