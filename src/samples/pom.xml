<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.roster</groupId>
    <artifactId>roster</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>roster-samples</artifactId>
  <packaging>pom</packaging>
  <name>Roster :: Samples</name>
  <description>Builds and tests the samples as their users would, with the artifacts of this build</description>

  <properties>
    <!-- The samples need a separate Maven process. They are built with -Dother-versions.skip=false, and with -Pslow. -->
    <samples.skip>${other-versions.skip}</samples.skip>
    <!-- Whether to skip installing the libraries of this build for the samples. -->
    <samples.installation.skip>${samples.skip}</samples.installation.skip>
    <release.skip>true</release.skip>
  </properties>

  <dependencies>
    <!-- The libraries that the samples use. The BOM manages all of them. -->
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>roster-bom</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>roster-discovery-spring-boot-starter</artifactId>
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
    <!-- No sample uses it. OldProgramsIT compiles the demos of the releases against the same repository. -->
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>roster-http</artifactId>
      <version>${project.version}</version>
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
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <version>3.5.0</version>
        <configuration>
          <excludeDefaultDirectories>true</excludeDefaultDirectories>
          <filesets>
            <fileset>
              <directory>${project.basedir}</directory>
              <includes>
                <include>target/**</include>
                <include>*/target/**</include>
              </includes>
              <excludes>
                <!-- Caches the libraries of four Spring Boot releases. -->
                <exclude>target/repository/**</exclude>
              </excludes>
            </fileset>
          </filesets>
        </configuration>
        <executions>
          <execution>
            <!-- Without cleaning, Maven would not repackage a sample when only Roster has changed. -->
            <id>samples</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>clean</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-invoker-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <skipInstallation>${samples.installation.skip}</skipInstallation>
          <skipInvocation>${samples.skip}</skipInvocation>
          <localRepositoryPath>${project.build.directory}/repository</localRepositoryPath>
          <projectsDirectory>${project.basedir}</projectsDirectory>
          <pomIncludes>
            <pomInclude>samples.xml</pomInclude>
          </pomIncludes>
          <goals>
            <goal>verify</goal>
          </goals>
          <streamLogsOnFailures>true</streamLogsOnFailures>
          <logDirectory>${project.build.directory}</logDirectory>
          <properties>
            <!-- Everything else comes from the user's own repository. -->
            <maven.repo.local.tail>${settings.localRepository}</maven.repo.local.tail>
            <other-versions.skip>${other-versions.skip}</other-versions.skip>
            <maven.test.redirectTestOutputToFile>${maven.test.redirectTestOutputToFile}</maven.test.redirectTestOutputToFile>
            <argLine>${test.jvm}</argLine>
            <spring-boot.aot.jvmArguments>${test.jvm}</spring-boot.aot.jvmArguments>
          </properties>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>install</goal>
              <goal>run</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>slow</id>
      <properties>
        <samples.skip>${skipTests}</samples.skip>
      </properties>
    </profile>
    <profile>
      <!-- ./mvnw -Dsuite=upgrade builds programs of the last release with these libraries. -->
      <id>upgrade-suite</id>
      <activation>
        <property>
          <name>suite</name>
          <value>upgrade</value>
        </property>
      </activation>
      <properties>
        <samples.installation.skip>false</samples.installation.skip>
      </properties>
    </profile>
    <profile>
      <id>other-versions</id>
      <activation>
        <property>
          <name>other-versions.skip</name>
          <value>false</value>
        </property>
      </activation>
      <dependencies>
        <!-- Only sets the build order. The Spring Boot 3 sample starts the registry from its executable jar. -->
        <dependency>
          <groupId>io.roster</groupId>
          <artifactId>roster-server</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>provided</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
