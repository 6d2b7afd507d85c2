spring:
  application:
    name: bikes
  cloud:
    zookeeper:
      connect-string: zk-1:2181,zk-2:2181,zk-3:2181
    loadbalancer:
      cache:
        enabled: false # Roster already keeps the instances in memory
