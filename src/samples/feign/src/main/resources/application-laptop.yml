spring:
  cloud:
    zookeeper:
      discovery:
        register: false
