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

  <artifactId>roster-server</artifactId>
  <name>Roster :: Server</name>
  <description>The registry server, the lock service and a ZooKeeper member in one process</description>
  <!-- The Debian package would show the parent's as its home page. -->
  <url/>

  <properties>
    <release.skip>true</release.skip>
    <start-class>io.roster.server.RosterServer</start-class>
    <jdeb.version>1.15</jdeb.version>
    <command.folder>${project.basedir}/../command</command.folder>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>roster-http</artifactId>
    </dependency>
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>registry-server</artifactId>
      <version>${project.version}</version>
      <classifier>library</classifier>
    </dependency>
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>lock-service</artifactId>
      <version>${project.version}</version>
      <classifier>library</classifier>
    </dependency>
    <!-- java -jar roster.jar status -->
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>roster-command</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webmvc-test</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Tokens, and the calls of all endpoints with them. -->
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>roster-http</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>roster</finalName>
    <plugins>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>build-info</goal>
              <goal>repackage</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- ./mvnw -Pdemo -->
    <profile>
      <id>demo</id>
      <dependencies>
        <!-- The demo runs until Ctrl-C, and needs nothing of this module: what is built after it is never built. -->
        <dependency>
          <groupId>io.roster</groupId>
          <artifactId>roster-quickstart</artifactId>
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
    <profile>
      <!-- ./mvnw -Ppackages package -->
      <id>packages</id>
      <build>
        <plugins>
          <plugin>
            <!-- What the command says of itself, for man and for bash. -->
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>manual</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <commandlineArgs>-jar ${command.folder}/target/roster-command.jar manual</commandlineArgs>
                  <outputFile>${project.build.directory}/roster.1</outputFile>
                </configuration>
              </execution>
              <execution>
                <id>completion</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <commandlineArgs>-jar ${command.folder}/target/roster-command.jar completion</commandlineArgs>
                  <outputFile>${project.build.directory}/roster.bash</outputFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- For Debian and Ubuntu: target/roster_VERSION_all.deb. -->
            <groupId>org.vafer</groupId>
            <artifactId>jdeb</artifactId>
            <version>${jdeb.version}</version>
            <executions>
              <execution>
                <id>debian-package</id>
                <phase>package</phase>
                <goals>
                  <goal>jdeb</goal>
                </goals>
                <configuration>
                  <controlDir>${project.basedir}/src/packages/control</controlDir>
                  <deb>${project.build.directory}/roster_[[version]]_all.deb</deb>
                  <attach>false</attach>
                  <changesEnabled>false</changesEnabled>
                  <!-- The jar is compressed. -->
                  <compression>none</compression>
                  <dataSet>
                    <data>
                      <type>file</type>
                      <src>${project.build.directory}/roster.jar</src>
                      <dst>/usr/share/roster/roster.jar</dst>
                    </data>
                    <data>
                      <type>file</type>
                      <src>${command.folder}/target/roster-command.jar</src>
                      <dst>/usr/share/roster/roster-command.jar</dst>
                    </data>
                    <data>
                      <type>file</type>
                      <src>${command.folder}/src/main/scripts/roster</src>
                      <dst>/usr/bin/roster</dst>
                      <mapper>
                        <type>perm</type>
                        <filemode>755</filemode>
                      </mapper>
                    </data>
                    <data>
                      <type>file</type>
                      <src>${project.build.directory}/roster.1</src>
                      <dst>/usr/share/man/man1/roster.1</dst>
                    </data>
                    <data>
                      <type>file</type>
                      <src>${project.build.directory}/roster.bash</src>
                      <dst>/usr/share/bash-completion/completions/roster</dst>
                    </data>
                    <data>
                      <type>file</type>
                      <src>${project.basedir}/src/packages/roster.service</src>
                      <dst>/usr/lib/systemd/system/roster.service</dst>
                    </data>
                    <data>
                      <type>file</type>
                      <src>${project.basedir}/src/packages/application.yml</src>
                      <dst>/etc/roster/application.yml</dst>
                      <conffile>true</conffile>
                    </data>
                    <data>
                      <type>file</type>
                      <src>${project.basedir}/../../LICENSE</src>
                      <dst>/usr/share/doc/roster/copyright</dst>
                    </data>
                  </dataSet>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- For other systems with systemd: target/roster-VERSION.tar.gz. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-assembly-plugin</artifactId>
            <executions>
              <execution>
                <id>archive</id>
                <phase>package</phase>
                <goals>
                  <goal>single</goal>
                </goals>
                <configuration>
                  <attach>false</attach>
                  <finalName>roster-${project.version}</finalName>
                  <appendAssemblyId>false</appendAssemblyId>
                  <descriptors>
                    <descriptor>src/packages/archive.xml</descriptor>
                  </descriptors>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
