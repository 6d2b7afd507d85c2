# What stays in the application. The folder "values" has what moves to Roster.
spring:
  main.banner-mode: "off"
  # Matching the aspects of Resilience4j against all beans would slow down each start.
  aop.auto: false
  cloud.zookeeper.session-timeout: 60s
  cloud.zookeeper.discovery:
    instance-host: 127.0.0.1
    instance-id: store
server:
  address: 127.0.0.1
  port: 0
roster.discovery.drain-grace: 0s
logging.level:
  root: WARN
  org.hibernate.validator: ERROR
---
# Both web stacks share one class path, so each profile switches the other stack off.
spring:
  config.activate.on-profile: webmvc
  cloud.gateway.server.webflux.enabled: false
---
spring:
  config.activate.on-profile: webflux
  main.web-application-type: reactive
  reactor.netty.shutdown-quiet-period: 0s
  autoconfigure.exclude:
    - org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration
    - org.springframework.boot.tomcat.autoconfigure.reactive.TomcatReactiveWebServerAutoConfiguration
    - org.springframework.cloud.gateway.server.mvc.GatewayServerMvcAutoConfiguration
    - org.springframework.cloud.gateway.server.mvc.GatewayMvcClassPathWarningAutoConfiguration
    - org.springframework.cloud.gateway.server.mvc.filter.FilterAutoConfiguration
    - org.springframework.cloud.gateway.server.mvc.handler.HandlerFunctionAutoConfiguration
    - org.springframework.cloud.gateway.server.mvc.handler.GatewayMultipartAutoConfiguration
    - org.springframework.cloud.gateway.server.mvc.predicate.PredicateAutoConfiguration
    - org.springframework.cloud.gateway.server.mvc.websocket.GatewayMvcWebSocketAutoConfiguration
    - org.springframework.cloud.gateway.server.mvc.config.DefaultFunctionConfiguration
