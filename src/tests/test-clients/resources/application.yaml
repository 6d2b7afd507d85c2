# Addresses as in most applications in containers.
server:
  address: 127.0.0.1
eureka:
  instance:
    prefer-ip-address: true
    ip-address: 127.0.0.1
spring:
  cloud:
    consul:
      discovery:
        prefer-ip-address: true
        ip-address: 127.0.0.1
management:
  endpoint:
    health:
      show-details: always
      probes:
        enabled: true
  endpoints:
    web:
      exposure:
        include: health, serviceregistry
