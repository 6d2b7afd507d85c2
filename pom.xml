<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.roster</groupId>
  <artifactId>roster</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>Roster</name>
  <description>Service discovery and distributed locks for Spring Boot teams, on Apache ZooKeeper</description>
  <url>https://github.com/example/roster</url>

  <licenses>
    <license>
      <name>Apache License, Version 2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The Roster authors</name>
      <url>https://github.com/example/roster</url>
    </developer>
  </developers>
  <scm child.scm.url.inherit.append.path="false" child.scm.connection.inherit.append.path="false">
    <url>https://github.com/example/roster</url>
    <connection>scm:git:https://github.com/example/roster.git</connection>
  </scm>

  <!-- The libraries for users. The profile "applications" has all other modules. Maven starts ready modules in this order, which favors the
       longest chain: from src/core/ensemble to src/tests/acceptance. -->
  <modules>
    <module>src/libraries/bom</module>
    <module>src/core/ensemble</module>
    <module>src/core/ssl</module>
    <module>src/core/coordination</module>
    <module>src/core/discovery</module>
    <module>src/libraries/discovery-spring-boot-starter</module>
    <module>src/core/locks</module>
    <module>src/core/lock-engine</module>
    <module>src/libraries/lock-client</module>
    <module>src/libraries/fencing-guard</module>
    <module>src/libraries/testing</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <maven.compiler.parameters>true</maven.compiler.parameters>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-22T00:00:00Z</project.build.outputTimestamp>
    <!-- Test JVMs are short-lived, so the optimizing compiler would cost more time than it saves.
         The serial collector costs least, but its full collections stop a JVM for seconds. The heap and the metaspace start so large that none is needed.
         Large pages save kernel time. The servers' tests need the larger code cache.
         A test provokes a failed thread start. The JVM's log of it would corrupt Surefire's channel, and only repeats the exception.
         Spring's tests load Mockito, which attaches an agent. The last three options let it do so without a second process or a JVM warning.
         On two processors, the common pool would have one thread, and tests that block it would wait for each other.
         Virtual threads are not preempted, so with two carriers, two slow requests would stall all servers in a JVM. -->
    <test.jvm>-Djava.util.concurrent.ForkJoinPool.common.parallelism=3 -Djdk.virtualThreadScheduler.parallelism=16 -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=128m -XX:+UseSerialGC -XX:InitialRAMPercentage=25 -Xmn192m -XX:MetaspaceSize=512m -XX:+UseCompactObjectHeaders -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -Xlog:os+thread=off -Djdk.attach.allowAttachSelf=true -XX:+EnableDynamicAgentLoading -XX:-PrintWarnings</test.jvm>
    <!-- Surefire and Failsafe write the output of tests to target/*-reports/CLASS-output.txt. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <!-- Modules that contain only tests set this to true. -->
    <jar.skipIfEmpty>false</jar.skipIfEmpty>
    <!-- Modules whose test classes can run side by side in one process set this to "concurrent". -->
    <test.classes>same_thread</test.classes>
    <!-- The number of concurrent tests. They mostly wait, so there are more threads than processors. -->
    <test.threads>6</test.threads>
    <!-- Concurrent modules whose tests start applications set this to "none". Otherwise each start resets the logging of other tests. -->
    <test.logging/>
    <!-- The JUnit tags that are left out: see the profile "slow". -->
    <test.excluded>jazzer,slow,variant</test.excluded>
    <!-- The number of forks for modules whose test classes cannot run concurrently in one JVM. Each fork repeats the warm-up of Spring. -->
    <test.forks>1</test.forks>
    <!-- The phase in which a module packages test classes for other modules. -->
    <test.jar.phase>package</test.jar.phase>
    <!-- The phase in which the format is checked: see the profile "checks". -->
    <format.phase>none</format.phase>

    <!-- The oldest Spring Boot that Roster supports, and its Spring Cloud: users' libraries are compiled and tested with them.
         src/core/applications has the newest ones. -->
    <spring-boot.version>4.0.10</spring-boot.version>
    <spring-cloud.version>2025.1.5</spring-cloud.version>
    <spring-cloud-zookeeper-config.version>5.0.1</spring-cloud-zookeeper-config.version>
    <!-- The oldest ShedLock that Roster supports. src/core/applications has the newest one. -->
    <shedlock.oldest.version>6.12.0</shedlock.oldest.version>
    <shedlock.version>${shedlock.oldest.version}</shedlock.version>
    <mybatis.version>3.6.0</mybatis.version>
    <mybatis-spring.version>4.1.0</mybatis-spring.version>

    <!-- The old ZooKeeper that tests run as a server and as a client. -->
    <zookeeper.old.version>3.8.8</zookeeper.old.version>

    <!-- The tests of src/tests/acceptance with real processes: a tag selects them, as in ./mvnw -Dsuite=faults. -->
    <acceptance.skip>true</acceptance.skip>
    <!-- Whether to skip the tests with other versions of Spring Boot and ShedLock, other BOM orders, and other HTTP clients. -->
    <other-versions.skip>true</other-versions.skip>
    <!-- OpenTelemetry's Java agent, for the tests of the profile "other-versions". It exports nothing. -->
    <java-agent.version>2.34.0</java-agent.version>
    <java-agent.jvm>-javaagent:target/dependency/opentelemetry-javaagent-${java-agent.version}.jar -Dotel.traces.exporter=none -Dotel.metrics.exporter=none -Dotel.logs.exporter=none</java-agent.jvm>

    <!-- ./mvnw -Pchecks compiles the benchmarks, and only ./mvnw -Pbenchmark runs them. -->
    <benchmark.skip>true</benchmark.skip>

    <!-- Releases: ./mvnw -Prelease deploy. The modules that users do not add to their applications set release.skip to true. -->
    <release.skip>false</release.skip>

    <!-- Fuzzing: ./mvnw -Pfuzz. The modules that have fuzz tests set fuzz.skip to false. -->
    <fuzz.skip>true</fuzz.skip>
    <fuzz.phase>none</fuzz.phase>
    <fuzz.reuseForks>true</fuzz.reuseForks>
    <fuzz.looking>false</fuzz.looking>
    <fuzz.jvm>${test.jvm}</fuzz.jvm>
    <!-- How long each fuzz test looks for new inputs. -->
    <fuzz.seconds>60</fuzz.seconds>

    <!-- Whether tests write the generated parts of the manual, and do not check them: ./mvnw -Preference. -->
    <reference.write>false</reference.write>

    <!-- The Javadoc on the site: ./mvnw -Pdocs. The modules that users add to an application set this to false. -->
    <docs.javadoc.skip>true</docs.javadoc.skip>

    <!-- Also the version of Failsafe. -->
    <surefire.version>3.7.0</surefire.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>${spring-boot.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- Applications that do not import a release train get these versions with the starter. -->
      <dependency>
        <groupId>org.springframework.cloud</groupId>
        <artifactId>spring-cloud-dependencies</artifactId>
        <version>${spring-cloud.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- The versions for users: Roster's libraries, ZooKeeper and Curator. -->
      <dependency>
        <groupId>io.roster</groupId>
        <artifactId>roster-bom</artifactId>
        <version>${project.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>

      <!-- Some mirrors of Maven Central lack the versions of the release trains. -->
      <dependency>
        <groupId>org.springframework.cloud</groupId>
        <artifactId>spring-cloud-starter-zookeeper-config</artifactId>
        <version>${spring-cloud-zookeeper-config.version}</version>
      </dependency>
      <dependency>
        <groupId>org.springframework.cloud</groupId>
        <artifactId>spring-cloud-zookeeper-config</artifactId>
        <version>${spring-cloud-zookeeper-config.version}</version>
      </dependency>

      <dependency>
        <groupId>net.javacrumbs.shedlock</groupId>
        <artifactId>shedlock-core</artifactId>
        <version>${shedlock.version}</version>
      </dependency>
      <!-- The line of Spring Integration that belongs to the oldest Spring Boot. -->
      <dependency>
        <groupId>org.springframework.integration</groupId>
        <artifactId>spring-integration-zookeeper</artifactId>
        <version>7.0.8</version>
      </dependency>
      <dependency>
        <groupId>com.grack</groupId>
        <artifactId>nanojson</artifactId>
        <version>1.10</version>
      </dependency>
      <dependency>
        <groupId>org.pcollections</groupId>
        <artifactId>pcollections</artifactId>
        <version>5.0.0</version>
      </dependency>
      <dependency>
        <groupId>com.code-intelligence</groupId>
        <artifactId>jazzer-junit</artifactId>
        <version>0.30.0</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <defaultGoal>verify</defaultGoal>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <top>Only the types on the manual's page "Java API" are public API. All other types can change in any release.</top>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <executions>
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <!-- No test needs an annotation processor, and processing makes the compiler read each file twice. -->
                <proc>none</proc>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <skipIfEmpty>${jar.skipIfEmpty}</skipIfEmpty>
            <archive>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <systemPropertyVariables>
              <java.net.preferIPv4Stack>true</java.net.preferIPv4Stack>
              <reference.write>${reference.write}</reference.write>
              <other-versions.skip>${other-versions.skip}</other-versions.skip>
              <org.springframework.boot.logging.LoggingSystem>${test.logging}</org.springframework.boot.logging.LoggingSystem>
            </systemPropertyVariables>
          </configuration>
          <executions>
            <execution>
              <id>default-test</id>
              <configuration>
                <skip>${fuzz.looking}</skip>
                <argLine>${test.jvm}</argLine>
                <excludedGroups>${test.excluded}</excludedGroups>
                <properties>
                  <configurationParameters>
                    junit.jupiter.execution.parallel.enabled=true
                    junit.jupiter.execution.parallel.mode.classes.default=${test.classes}
                    junit.jupiter.execution.parallel.config.strategy=fixed
                    junit.jupiter.execution.parallel.config.fixed.parallelism=${test.threads}
                    junit.jupiter.execution.parallel.config.fixed.max-pool-size=${test.threads}
                  </configurationParameters>
                </properties>
              </configuration>
            </execution>
            <execution>
              <!-- Fuzz tests need a separate JVM, because Jazzer instruments it. They run only their seeds, unless -Pfuzz is active. -->
              <id>fuzz</id>
              <phase>${fuzz.phase}</phase>
              <goals>
                <goal>test</goal>
              </goals>
              <configuration>
                <skip>${fuzz.skip}</skip>
                <argLine>${fuzz.jvm}</argLine>
                <includes>
                  <include>**/*FuzzTests.java</include>
                </includes>
                <groups>jazzer</groups>
                <forkCount>1</forkCount>
                <reuseForks>${fuzz.reuseForks}</reuseForks>
                <workingDirectory>${project.build.directory}/fuzz</workingDirectory>
                <environmentVariables>
                  <JAZZER_FUZZ>${fuzz.looking}</JAZZER_FUZZ>
                  <!-- The seeds need no instrumentation, which takes seconds. -->
                  <JAZZER_HOOKS>${fuzz.looking}</JAZZER_HOOKS>
                  <JAZZER_MAX_DURATION>${fuzz.seconds}s</JAZZER_MAX_DURATION>
                </environmentVariables>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>enforce</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <!-- Maven would only warn about a mistyped profile, and report success without its tests. -->
                <requireProfileIdsExist/>
                <requireJavaVersion>
                  <version>[25,)</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                </requireMavenVersion>
                <dependencyConvergence/>
                <banDuplicatePomDependencyVersions/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>io.spring.javaformat</groupId>
        <artifactId>spring-javaformat-maven-plugin</artifactId>
        <version>0.0.48</version>
        <executions>
          <execution>
            <phase>${format.phase}</phase>
            <goals>
              <goal>validate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <!-- Reports unused dependencies. Starters are exempt, and their transitive dependencies need no declaration. -->
          <failOnWarning>true</failOnWarning>
          <ignoreNonCompile>true</ignoreNonCompile>
          <ignoredUnusedDeclaredDependencies>
            <dependency>*:*-starter*</dependency>
            <dependency>org.projectlombok:lombok</dependency>
            <dependency>org.springframework.boot:spring-boot-configuration-processor</dependency>
            <!-- Needed by shared tests from another module. -->
            <dependency>io.swagger.parser.v3:swagger-parser-v3</dependency>
            <dependency>com.networknt:json-schema-validator</dependency>
          </ignoredUnusedDeclaredDependencies>
          <ignoredUsedUndeclaredDependencies>
            <dependency>*:*</dependency>
          </ignoredUsedUndeclaredDependencies>
          <ignoredNonTestScopedDependencies>
            <dependency>*:*</dependency>
          </ignoredNonTestScopedDependencies>
        </configuration>
        <executions>
          <execution>
            <id>analyze</id>
            <phase>verify</phase>
            <goals>
              <goal>analyze-only</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Active unless -Dlibraries is set. -->
      <id>applications</id>
      <activation>
        <property>
          <name>!libraries</name>
        </property>
      </activation>
      <modules>
        <module>src/core/applications</module>
        <module>registry-server</module>
        <module>lock-service</module>
        <module>src/core/http</module>
        <module>src/quickstart</module>
        <module>src/command</module>
        <module>src/server</module>
        <module>demo-bikesvc</module>
        <module>demo-consumer</module>
        <module>src/samples</module>
        <module>src/tests/acceptance</module>
      </modules>
    </profile>
    <profile>
      <!-- ./mvnw install -Dlibraries: the libraries for users, and nothing else. A skipped goal would still download what it needs. -->
      <id>libraries</id>
      <activation>
        <property>
          <name>libraries</name>
        </property>
      </activation>
      <properties>
        <test.jar.phase>none</test.jar.phase>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>enforce</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>analyze</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- ./mvnw -Pslow: also the tests with the tags "slow" and "variant", and the seeds of the fuzz tests. -Dtest=… finds them, too. -->
      <id>slow</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <modules>
        <module>src/tests/test-clients</module>
        <module>src/tests/database-tests</module>
        <module>src/tests/grpc-tests</module>
        <module>src/tests/configuration-tests</module>
        <module>src/tests/footprint</module>
        <module>src/tests/lock-contract</module>
        <module>src/tests/shapes</module>
      </modules>
      <properties>
        <test.excluded>jazzer</test.excluded>
        <!-- These tests mostly wait, so more forks save time. -->
        <test.forks>3</test.forks>
        <fuzz.phase>test</fuzz.phase>
      </properties>
    </profile>
    <profile>
      <!-- ./mvnw -Pchecks: the format, Error Prone and NullAway. The compiler takes three times as long. -->
      <id>checks</id>
      <modules>
        <module>src/tests/benchmarks</module>
      </modules>
      <properties>
        <format.phase>validate</format.phase>
        <error-prone>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -Xep:DoNotCallSuggester:OFF -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:ExcludedFieldAnnotations=org.junit.jupiter.api.io.TempDir -XepOpt:NullAway:TreatGeneratedAsUnannotated=true</error-prone>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <compilerArgs>
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                  <errorProne>${error-prone}</errorProne>
                </compilerArgs>
                <annotationProcessorPaths combine.children="append">
                  <path>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>2.54.0</version>
                  </path>
                  <path>
                    <groupId>com.uber.nullaway</groupId>
                    <artifactId>nullaway</artifactId>
                    <version>0.14.4</version>
                  </path>
                </annotationProcessorPaths>
              </configuration>
              <executions>
                <execution>
                  <id>default-compile</id>
                  <configuration>
                    <!-- A warning of Error Prone in the product is an error. Tests are checked for errors alone, and by NullAway. -->
                    <failOnWarning>true</failOnWarning>
                  </configuration>
                </execution>
                <execution>
                  <id>default-testCompile</id>
                  <configuration>
                    <compilerArgs>
                      <errorProne>${error-prone} -XepDisableAllWarnings</errorProne>
                    </compilerArgs>
                  </configuration>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <profile>
      <!-- ./mvnw -Pdemo builds what the demo runs, without tests and checks, and runs the demo until Ctrl-C: see src/quickstart. -->
      <id>demo</id>
      <properties>
        <skipTests>true</skipTests>
        <enforcer.skip>true</enforcer.skip>
      </properties>
      <build>
        <defaultGoal>package</defaultGoal>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <!-- Compiles no tests. With maven.test.skip, the modules would miss each other's test-jars. -->
                <skip>true</skip>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <profile>
      <!-- ./mvnw -Preference writes the generated parts of the manual. The same tests check them with -Pslow. -->
      <id>reference</id>
      <properties>
        <test>HttpSurfaceTests#theReferencePage*,OperationsTests#theReferencePage*,PackagedMonitoringTests,PropertiesPageTests,ReferencePageTests,ResultsChartTests</test>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <test.excluded>jazzer</test.excluded>
        <reference.write>true</reference.write>
      </properties>
      <build>
        <defaultGoal>test</defaultGoal>
      </build>
    </profile>
    <profile>
      <!-- ./mvnw -Pdocs makes the site of the documentation: src/docs/target/site. -->
      <id>docs</id>
      <modules>
        <module>src/docs</module>
      </modules>
      <build>
        <defaultGoal>process-classes</defaultGoal>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <executions>
              <execution>
                <id>site</id>
                <phase>process-classes</phase>
                <goals>
                  <goal>javadoc-no-fork</goal>
                </goals>
                <configuration>
                  <skip>${docs.javadoc.skip}</skip>
                  <doclint>none</doclint>
                  <quiet>true</quiet>
                  <notimestamp>true</notimestamp>
                  <detectOfflineLinks>false</detectOfflineLinks>
                  <outputDirectory>${maven.multiModuleProjectDirectory}/src/docs/target/public/javadoc/${project.artifactId}</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- ./mvnw -Prelease deploy -DaltDeploymentRepository=… builds all release artifacts. See src/maintainers/release.md. -->
      <id>release</id>
      <modules>
        <module>src/release</module>
      </modules>
      <properties>
        <skipTests>true</skipTests>
        <maven.install.skip>true</maven.install.skip>
        <maven.deploy.skip>${release.skip}</maven.deploy.skip>
        <maven.source.skip>${release.skip}</maven.source.skip>
        <maven.javadoc.skip>${release.skip}</maven.javadoc.skip>
        <gpg.skip>${release.skip}</gpg.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.5.0</version>
            <executions>
              <execution>
                <id>sources</id>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <configuration>
              <quiet>true</quiet>
              <doclint>all,-missing</doclint>
            </configuration>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.gmavenplus</groupId>
            <artifactId>gmavenplus-plugin</artifactId>
            <version>5.1.0</version>
            <executions>
              <execution>
                <id>rehearsal-key</id>
                <inherited>false</inherited>
                <phase>initialize</phase>
                <goals>
                  <goal>execute</goal>
                </goals>
                <configuration>
                  <scripts>
                    <script>${maven.multiModuleProjectDirectory}/src/release/rehearsal-key.groovy</script>
                  </scripts>
                </configuration>
              </execution>
            </executions>
            <dependencies>
              <dependency>
                <groupId>org.apache.groovy</groupId>
                <artifactId>groovy</artifactId>
                <version>6.0.2</version>
              </dependency>
              <dependency>
                <groupId>org.bouncycastle</groupId>
                <artifactId>bcpg-jdk18on</artifactId>
                <version>1.87</version>
              </dependency>
            </dependencies>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.8</version>
            <configuration>
              <!-- The key is in the environment: MAVEN_GPG_KEY and MAVEN_GPG_PASSPHRASE. -->
              <signer>bc</signer>
              <keyFilePath>${user.home}/.cache/roster/rehearsal-key.asc</keyFilePath>
              <bestPractices>true</bestPractices>
            </configuration>
            <executions>
              <execution>
                <id>sign</id>
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- ./mvnw -Pfuzz runs the fuzz tests and no others, each for fuzz.seconds, in a process of its own. -->
      <id>fuzz</id>
      <properties>
        <fuzz.looking>true</fuzz.looking>
        <fuzz.phase>test</fuzz.phase>
        <!-- Fuzzing runs long enough to benefit from the optimizing compiler. -->
        <fuzz.jvm/>
        <!-- Jazzer fuzzes one test in a process. -->
        <fuzz.reuseForks>false</fuzz.reuseForks>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
      </properties>
      <build>
        <defaultGoal>test</defaultGoal>
      </build>
    </profile>

    <!-- These commands build everything without its tests first. -->
    <profile>
      <!-- ./mvnw -Pimages package: images of the applications. See src/core/applications. -->
      <id>images</id>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>
    <profile>
      <!-- ./mvnw -Ppackages package: installation packages for virtual machines. See src/server. -->
      <id>packages</id>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>
    <profile>
      <!-- ./mvnw -Pnight: runs the demo with injected faults, until Ctrl-C. -->
      <id>night</id>
      <modules>
        <module>src/tests/test-clients</module>
      </modules>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>
    <profile>
      <!-- ./mvnw -Pbenchmark: measures Roster and its peers. See src/tests/benchmarks. -->
      <id>benchmark</id>
      <modules>
        <module>src/tests/test-clients</module>
        <module>src/tests/test-clients/starter</module>
        <module>src/tests/benchmarks</module>
      </modules>
      <properties>
        <benchmark.skip>false</benchmark.skip>
        <skipTests>true</skipTests>
      </properties>
    </profile>
    <profile>
      <!-- ./mvnw -Pconsole: the console in a browser. See src/tests/acceptance. -->
      <id>console</id>
      <modules>
        <module>src/tests/test-clients</module>
      </modules>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>
    <profile>
      <!-- ./mvnw -Dsuite=TAG: the tests of src/tests/acceptance with this JUnit tag. src/maintainers/develop.md lists the tags. -->
      <id>suite</id>
      <activation>
        <property>
          <name>suite</name>
        </property>
      </activation>
      <modules>
        <module>src/tests/test-clients</module>
      </modules>
      <properties>
        <skipTests>true</skipTests>
        <acceptance.skip>false</acceptance.skip>
        <acceptance.groups>${suite}</acceptance.groups>
        <!-- The suites print their seeds, progress and figures. -->
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
      </properties>
    </profile>
  </profiles>
</project>
