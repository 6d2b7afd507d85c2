spring:
  datasource:
    url: jdbc:h2:mem:store
    username: sa
    password:
    hikari:
      pool-name: store
      maximum-pool-size: 2
  jpa:
    open-in-view: false
    hibernate.ddl-auto: create
    properties.hibernate.jdbc.batch_size: 20
  cloud:
    openfeign.client.config.supplies:
      url: ${upstream}/v1
      readTimeout: 60000
      default-request-headers.X-Tag: stored
    gateway.server.webmvc.routes:
      - id: bikes
        uri: ${upstream}
        predicates:
          - Path=/bikes/**
        filters:
          - PrefixPath=/v1
      - id: parts
        uri: ${upstream}
        predicates:
          - Path=/parts/**
        filters:
          - name: RewritePath
            args:
              replacement: /$\{rest}
              regexp: /parts/(?<rest>.*)
resilience4j:
  circuitbreaker:
    configs.shared:
      failureRateThreshold: 33.3
      waitDurationInOpenState: 5000
      recordExceptions:
        - java.io.IOException
    instances.slowSupplier:
      baseConfig: shared
      slidingWindowSize: 20
  retry.configs.default.max-attempts: 2
