<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.roster</groupId>
    <artifactId>roster-applications</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../core/applications/pom.xml</relativePath>
  </parent>

  <artifactId>roster-release</artifactId>
  <packaging>pom</packaging>
  <name>Roster :: Release</name>
  <description>The files for the release page: the services, the Helm chart, the software bill of materials, the notes</description>

  <dependencies>
    <!-- The software bill of materials lists these, and their dependencies. -->
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>registry-server</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>lock-service</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>roster-lock-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>roster-fencing-guard</artifactId>
    </dependency>
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>roster-test</artifactId>
    </dependency>
    <!-- For the order of the build: this module needs the files of all others. -->
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>roster-acceptance</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.gmavenplus</groupId>
        <artifactId>gmavenplus-plugin</artifactId>
        <executions>
          <execution>
            <id>files</id>
            <phase>package</phase>
            <goals>
              <goal>execute</goal>
            </goals>
            <configuration>
              <scripts>
                <script>${project.basedir}/files.groovy</script>
              </scripts>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>assemblies</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>chart.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The software bill of materials. -->
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.3</version>
        <executions>
          <execution>
            <phase>generate-resources</phase>
            <goals>
              <goal>makeAggregateBom</goal>
            </goals>
            <configuration>
              <projectType>application</projectType>
              <outputFormat>json</outputFormat>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
