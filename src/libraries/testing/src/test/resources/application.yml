spring:
  application:
    name: bikes
  cloud:
    zookeeper:
      connect-string: zk-1.example.com:2181
