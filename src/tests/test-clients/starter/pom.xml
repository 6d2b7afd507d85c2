<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.roster</groupId>
    <artifactId>roster-test-clients</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>roster-test-client-starter</artifactId>
  <name>Roster :: Test client with Roster's starter</name>
  <description>The same application with only Roster's starter, for the benchmark of its start</description>

  <dependencies>
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>roster-discovery-spring-boot-starter</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-restclient</artifactId>
    </dependency>
  </dependencies>

  <build>
    <sourceDirectory>../source</sourceDirectory>
    <resources>
      <resource>
        <directory>../resources</directory>
      </resource>
    </resources>
  </build>
</project>
