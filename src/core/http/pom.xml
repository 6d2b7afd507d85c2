<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.roster</groupId>
    <artifactId>roster-applications</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../applications/pom.xml</relativePath>
  </parent>

  <artifactId>roster-http</artifactId>
  <name>Roster :: HTTP</name>
  <description>What both services have in common over HTTP: errors, credentials and roles, limits, the audit log, event streams</description>

  <properties>
    <release.skip>true</release.skip>
  </properties>

  <dependencies>
    <!-- Shares sign-outs between replicas. -->
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>roster-coordination</artifactId>
    </dependency>
    <!-- Validates JSON Web Tokens, which is too error-prone to implement here. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-security-oauth2-resource-server</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webmvc</artifactId>
    </dependency>
    <!-- Applies updated SSL bundles. -->
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>roster-ssl</artifactId>
    </dependency>
    <!-- For allowing anonymous access to the health endpoint, at any configured path. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
    </dependency>
    <!-- The number of open streams is a metric. -->
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
    </dependency>
    <!-- For the shared parts of the OpenAPI documents. Each service declares this dependency itself. -->
    <dependency>
      <groupId>org.springdoc</groupId>
      <artifactId>springdoc-openapi-starter-webmvc-ui</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webmvc-test</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- An independent token issuer for the tests. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-security-oauth2-authorization-server</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Lints the OpenAPI documents in the tests of the services. -->
    <dependency>
      <groupId>io.swagger.parser.v3</groupId>
      <artifactId>swagger-parser-v3</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Validates responses against the OpenAPI document. -->
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- Test support for the services: keys, tokens, access checks, an event stream reader, and checks against src/docs/reference
                 and src/release. -->
            <id>credentials</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>io/roster/http/access/TestKey*</include>
                <include>io/roster/http/access/TokenIssuer*</include>
                <include>io/roster/http/access/EndpointCalls*</include>
                <include>io/roster/http/access/EndpointDeeds*</include>
                <include>io/roster/http/access/RoleTable*</include>
                <include>io/roster/http/stream/EventReader*</include>
                <include>io/roster/http/openapi/AnswerValidator.class</include>
                <include>io/roster/http/openapi/NullTypes.class</include>
                <include>io/roster/http/openapi/OpenApiLint.class</include>
                <include>io/roster/http/openapi/SchemaLint.class</include>
                <include>io/roster/http/openapi/HttpApiSection.class</include>
                <include>io/roster/http/openapi/ApiCall*</include>
                <include>io/roster/http/openapi/GeneratedSection.class</include>
                <include>io/roster/http/openapi/Markdown.class</include>
                <include>io/roster/http/openapi/OpenApiLines.class</include>
                <include>io/roster/http/openapi/ReleasedLines.class</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>org.springframework.boot</groupId>
              <artifactId>spring-boot-configuration-processor</artifactId>
            </path>
            <path>
              <groupId>org.springframework.boot</groupId>
              <artifactId>spring-boot-autoconfigure-processor</artifactId>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
