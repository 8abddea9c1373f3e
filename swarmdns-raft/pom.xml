<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.swarmdns</groupId>
    <artifactId>swarmdns</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>swarmdns-raft</artifactId>
  <name>SwarmDNS Raft: the replicated log</name>

  <properties>
    <test.jit>${test.jit.baseline}</test.jit>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmdns-proto</artifactId>
    </dependency>
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmdns-system</artifactId>
    </dependency>
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmdns-peer</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-server</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-metrics-api</artifactId>
    </dependency>
    <!-- The transport of earlier releases, with which RaftTransport must interoperate. -->
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-grpc</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmdns-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- These tests can run in parallel, because they mostly wait for elections. -->
          <forkCount>${waiting.forks}</forkCount>
        </configuration>
      </plugin>
      <plugin>
        <!-- Builds a test jar with the contract tests for replicated logs, which the simulated log must pass
             too. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <!-- Build the test jar even with maven.test.skip, because Maven still resolves it. -->
              <skip>false</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
