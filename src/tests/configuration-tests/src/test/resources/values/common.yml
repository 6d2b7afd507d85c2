owner: Ann
greeting: Hello
banner: Open
store:
  price: 2.50
  holidays: []
  # More than ten elements, because [10] sorts before [2].
  sizes: [12, 11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1]
  texts:
    motto: &motto Ride
    alias: *motto
    "[/a/**]": path
    "[Mixed.Case key]": brackets
    camelCase: camel
    404: missing
    empty: ""
    nothing:
    padded: "  text  "
    lines: |
      Dear customer,
      welcome.
    json: '{"a": [1, 2]}'
    unicode: 自行车 🚲
    switch: on
    hexadecimal: 0x1F
    exponent: 1.0e+10
    large: 12_345_678_901_234_567_890
    placeholder: Ask ${owner}
    fallback: ${deputy:${substitute:nobody}}
    escaped: \${owner-name}
    unresolved: Dear ${customer}
address:
  city: Tromsø
  postcode: "0901"
  since: 2020-02-29
  floors: ground, first
refreshed:
  component.limit: 1
  configuration.limit: 2
  method.limit: 3
  enabled.limit: 4
  parameter: 5
  constructor: 6
  field: 7
  environment: 8
info.team: red
logging.level:
  com.example.till: INFO
  # YAML reads this as the boolean false.
  com.example.noise: off
server:
  shutdown: immediate
  max-http-request-header-size: 16KB
management:
  endpoints.web.exposure:
    include: "*"
    exclude: metrics
  endpoint:
    configprops.show-values: always
    health.show-details: never
  info.env.enabled: true
  metrics:
    tags: {}
    distribution:
      percentiles.http.server.requests: 0.5, 0.99
      slo.http.server.requests: 100ms
spring:
  jackson.serialization.indent-output: false
  web.error:
    include-message: always
    include-path: never
  cloud.zookeeper.discovery.metadata.weight: 3
