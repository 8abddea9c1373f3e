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

  <artifactId>swarmdns-authority</artifactId>
  <name>SwarmDNS authority: replicated zone state, changes, transfers and signing</name>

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
      <artifactId>swarmdns-zone</artifactId>
    </dependency>
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmdns-peer</artifactId>
    </dependency>
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmdns-raft</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.pcollections</groupId>
      <artifactId>pcollections</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmdns-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Provides the contract tests for replicated logs, and log implementations for tests. -->
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmdns-raft</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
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
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer-junit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The simulation needs access to java.lang to control thread scheduling. -->
          <argLine>${jvm.flags} ${test.jvm.flags} --add-opens java.base/java.lang=ALL-UNNAMED</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- For scripts/mutants: generates mutants of the classes that the simulation runs, without testing
         them. -->
    <profile>
      <id>mutants</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>${pitest.version}</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>${pitest-junit5.version}</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <id>mutants</id>
                <phase>test</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <targetClasses>
                <param>io.swarmdns.authority.edit.*</param>
                <param>io.swarmdns.authority.live.*</param>
                <param>io.swarmdns.authority.placement.*</param>
                <param>io.swarmdns.authority.state.*</param>
                <param>io.swarmdns.authority.settings.*</param>
                <param>io.swarmdns.authority.restore.*</param>
              </targetClasses>
              <!-- The simulation submits parsed requests, so it never runs these parsers. -->
              <excludedClasses>
                <param>io.swarmdns.authority.edit.ChangesetParser*</param>
                <param>io.swarmdns.authority.edit.OperationParser*</param>
              </excludedClasses>
              <targetTests>
                <param>io.swarmdns.authority.sim.SimLogContractTest</param>
              </targetTests>
              <jvmArgs>
                <jvmArg>--add-opens</jvmArg>
                <jvmArg>java.base/java.lang=ALL-UNNAMED</jvmArg>
              </jvmArgs>
              <features>
                <feature>+EXPORT</feature>
              </features>
              <dryRun>true</dryRun>
              <outputFormats>
                <outputFormat>XML</outputFormat>
              </outputFormats>
              <timestampedReports>false</timestampedReports>
              <threads>1</threads>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
