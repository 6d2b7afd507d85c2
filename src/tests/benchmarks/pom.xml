<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.roster</groupId>
    <artifactId>roster-applications</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../core/applications/pom.xml</relativePath>
  </parent>

  <artifactId>roster-benchmarks</artifactId>
  <name>Roster :: Benchmarks</name>
  <description>Measures Roster and its peers in the same run: ./mvnw -Pbenchmark</description>

  <properties>
    <release.skip>true</release.skip>
    <!-- The module has no tests. -->
    <skipTests>true</skipTests>
    <!-- Selects the parts to measure, for example -Dbenchmark.only=mutex. The class Benchmarks lists them. -->
    <benchmark.only>all</benchmark.only>
    <!-- Sizes of the ensemble. -->
    <benchmark.members>1,3</benchmark.members>
    <!-- From 1 to 10: multiplies the sizes of the parts, and divides their repetitions (class Factor). -->
    <benchmark.factor>1</benchmark.factor>
    <!-- For the part "console": the jar of another build of registry-server, to compare the first paint with. -->
    <benchmark.console.peer/>
    <!-- The file for the results, relative to the root of the repository. -->
    <benchmark.results>src/tests/benchmarks/target/results.txt</benchmark.results>
    <!-- For the part "mutex": the paths of etcd and Valkey, or their names on the PATH, and the folder of PostgreSQL's programs. -->
    <benchmark.etcd>etcd</benchmark.etcd>
    <benchmark.valkey>valkey-server</benchmark.valkey>
    <benchmark.postgresql>/usr/lib/postgresql/15/bin</benchmark.postgresql>
    <!-- true: only the three main loads, with LockClient, REST and all peers, in about ten minutes for each ensemble. -->
    <benchmark.mutex.short>false</benchmark.mutex.short>
    <!-- For the part "sick": the time of each row, and the paths of the proxies. The part "mutex" also uses nginx. -->
    <benchmark.sick.seconds>120</benchmark.sick.seconds>
    <benchmark.haproxy>/usr/sbin/haproxy</benchmark.haproxy>
    <benchmark.nginx>/usr/sbin/nginx</benchmark.nginx>
    <!-- For the part "call", which needs nginx and Linux. The warm-up is that of one client in one application. -->
    <benchmark.call.clients>restclient,feign,webmvc-gateway,webclient,webflux-gateway,grpc</benchmark.call.clients>
    <benchmark.call.warm-up>45s</benchmark.call.warm-up>
    <benchmark.call.rounds>7</benchmark.call.rounds>
    <benchmark.call.turn>1s</benchmark.call.turn>
    <!-- For the part "operations": multiples of the usual size, the shape (usual, huge or tiny), a regular expression that selects rows,
         and the path of Consul, or its name on the PATH. -->
    <benchmark.operations.sizes>1,10</benchmark.operations.sizes>
    <benchmark.operations.shape>usual</benchmark.operations.shape>
    <benchmark.operations.rows>.</benchmark.operations.rows>
    <benchmark.consul>consul</benchmark.consul>
    <!-- For the part "console". -->
    <console.browser>/usr/bin/chromium</console.browser>
    <redisson.version>4.9.0</redisson.version>
    <shedlock-jdbc.version>7.12.0</shedlock-jdbc.version>
    <jar.skipIfEmpty>true</jar.skipIfEmpty>
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <dependencies>
    <!-- Starts the applications and ensembles that are measured. It comes without its dependencies. -->
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>roster-acceptance</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>roster-lock-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>roster-fencing-guard</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>roster-ensemble</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Certificates. -->
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>roster-ensemble</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- Spring Cloud's load balancer with Roster, for the benchmarks. They measure plain Spring Cloud ZooKeeper on the same class path
         without Roster's classes. -->
    <dependency>
      <groupId>io.roster</groupId>
      <artifactId>roster-discovery-spring-boot-starter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webmvc</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-grpc-client</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- For the part "sick". Each of its applications gets only those that it needs: class SpringContender. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-restclient</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.cloud</groupId>
      <artifactId>spring-cloud-starter-gateway-server-webflux</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.resilience4j</groupId>
      <artifactId>resilience4j-timelimiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.retry</groupId>
      <artifactId>spring-retry</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.httpcomponents.client5</groupId>
      <artifactId>httpclient5</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- For the part "call": class CallStack. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webclient</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.cloud</groupId>
      <artifactId>spring-cloud-gateway-server-webmvc</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.cloud</groupId>
      <artifactId>spring-cloud-starter-openfeign</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.openfeign</groupId>
      <artifactId>feign-hc5</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- For the parts "idle" and "distant-start". The other applications turn it off. -->
    <dependency>
      <groupId>org.springframework.cloud</groupId>
      <artifactId>spring-cloud-zookeeper-config</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The benchmarks compare Roster with Curator's cache, mutex and service cache. -->
    <dependency>
      <groupId>org.apache.curator</groupId>
      <artifactId>curator-recipes</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.curator</groupId>
      <artifactId>curator-x-discovery</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.microsoft.playwright</groupId>
      <artifactId>playwright</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- For the part "mutex". The other parts run without these and their dependencies: Benchmarks.ONLY_FOR_MUTEX lists the jars. -->
    <dependency>
      <groupId>org.redisson</groupId>
      <artifactId>redisson</artifactId>
      <version>${redisson.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.javacrumbs.shedlock</groupId>
      <artifactId>shedlock-provider-jdbc-template</artifactId>
      <version>${shedlock-jdbc.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.zaxxer</groupId>
      <artifactId>HikariCP</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>benchmark</id>
            <phase>verify</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${benchmark.skip}</skip>
              <executable>${java.home}/bin/java</executable>
              <classpathScope>test</classpathScope>
              <arguments>
                <argument>-Xmx${benchmark.factor}g</argument>
                <argument>-Dconsole.browser=${console.browser}</argument>
                <argument>-Dbenchmark.factor=${benchmark.factor}</argument>
                <argument>-Dbenchmark.console.peer=${benchmark.console.peer}</argument>
                <argument>-Dbenchmark.results=${benchmark.results}</argument>
                <argument>-Dbenchmark.etcd=${benchmark.etcd}</argument>
                <argument>-Dbenchmark.valkey=${benchmark.valkey}</argument>
                <argument>-Dbenchmark.postgresql=${benchmark.postgresql}</argument>
                <argument>-Dbenchmark.mutex.short=${benchmark.mutex.short}</argument>
                <argument>-Dbenchmark.sick.seconds=${benchmark.sick.seconds}</argument>
                <argument>-Dbenchmark.call.clients=${benchmark.call.clients}</argument>
                <argument>-Dbenchmark.call.warm-up=${benchmark.call.warm-up}</argument>
                <argument>-Dbenchmark.call.rounds=${benchmark.call.rounds}</argument>
                <argument>-Dbenchmark.call.turn=${benchmark.call.turn}</argument>
                <argument>-Dbenchmark.operations.sizes=${benchmark.operations.sizes}</argument>
                <argument>-Dbenchmark.operations.shape=${benchmark.operations.shape}</argument>
                <argument>-Dbenchmark.operations.rows=${benchmark.operations.rows}</argument>
                <argument>-Dbenchmark.consul=${benchmark.consul}</argument>
                <argument>-Dbenchmark.haproxy=${benchmark.haproxy}</argument>
                <argument>-Dbenchmark.nginx=${benchmark.nginx}</argument>
                <argument>-classpath</argument>
                <classpath/>
                <argument>io.roster.benchmark.Benchmarks</argument>
                <argument>${benchmark.only}</argument>
                <argument>${benchmark.members}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
