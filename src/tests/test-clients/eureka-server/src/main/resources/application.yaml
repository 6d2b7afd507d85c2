server:
  address: 127.0.0.1
eureka:
  instance:
    hostname: localhost
  client:
    register-with-eureka: false
    fetch-registry: false
  server:
    # In place of 30 seconds: how old a list may be.
    response-cache-update-interval-ms: 1000
    # In place of 200 ms: several tests share the processors.
    peer-node-read-timeout-ms: 5000
management:
  endpoint:
    health:
      probes:
        enabled: true
