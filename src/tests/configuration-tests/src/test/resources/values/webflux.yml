spring.cloud.gateway.server.webflux:
  # Only the route "silent" has this timeout. The error message names it.
  httpclient.response-timeout: 10ms
  default-filters:
    - AddRequestHeader=X-Tag,stored
  globalcors.cors-configurations:
    "[/bikes/**]":
      allowed-origins: https://old.example
      allowed-methods: [GET]
  routes:
    - id: bikes
      uri: ${upstream}
      predicates:
        - Path=/bikes/**
      filters:
        - PrefixPath=/v1
      metadata.response-timeout: 60000
    - id: parts
      uri: ${upstream}
      predicates:
        - Path=/parts/**
      filters:
        - RewritePath=/parts/(?<rest>.*), /$\{rest}
        - name: Retry
          args:
            retries: 2
            methods: [GET, HEAD]
            backoff.firstBackoff: 10ms
      metadata.response-timeout: 60000
    - id: silent
      uri: ${upstream}
      predicates:
        - Path=/silent
