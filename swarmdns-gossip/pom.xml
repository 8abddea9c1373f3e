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

  <artifactId>swarmdns-gossip</artifactId>
  <name>SwarmDNS gossip: SWIM membership</name>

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
      <groupId>io.scalecube</groupId>
      <artifactId>scalecube-cluster</artifactId>
    </dependency>
    <dependency>
      <groupId>io.projectreactor</groupId>
      <artifactId>reactor-core</artifactId>
    </dependency>
    <!-- Provides the certificates of a test cluster. -->
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmdns-peer</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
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
          <!-- These tests can run in parallel, because they mostly wait for failure detection. -->
          <forkCount>${waiting.forks}</forkCount>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
