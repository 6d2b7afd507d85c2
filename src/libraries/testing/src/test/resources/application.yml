spring:
  application:
    name: bikes
  cloud:
    zookeeper:
      config.import-check.enabled: false
      connect-string: zk-1.example.com:2181
      session-timeout: 60s
      connection-timeout: 10s
