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

  <artifactId>swarmdns-admin</artifactId>
  <name>SwarmDNS admin: the gRPC and HTTP APIs, and the web page</name>

  <properties>
    <test.jit>${test.jit.baseline}</test.jit>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmdns-system</artifactId>
    </dependency>
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmdns-zone</artifactId>
    </dependency>
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmdns-convert</artifactId>
    </dependency>
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmdns-proto</artifactId>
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
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmdns-routing</artifactId>
    </dependency>
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmdns-authority</artifactId>
    </dependency>
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>quantumbackup</artifactId>
    </dependency>
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmdns-transport</artifactId>
    </dependency>
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmdns-cluster</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-inprocess</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java-util</artifactId>
    </dependency>
    <dependency>
      <groupId>org.shredzone.acme4j</groupId>
      <artifactId>acme4j-client</artifactId>
    </dependency>
    <dependency>
      <groupId>com.nimbusds</groupId>
      <artifactId>nimbus-jose-jwt</artifactId>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark</artifactId>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-gfm-tables</artifactId>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-heading-anchor</artifactId>
    </dependency>
    <!-- The build copies a few files of these two font packages into this module's jar. -->
    <dependency>
      <groupId>org.mvnpm.at.fontsource</groupId>
      <artifactId>inter</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>fontsource__jetbrains-mono</artifactId>
      <scope>provided</scope>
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
    <!-- The model test exports and applies files with swarmctl. -->
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmctl</artifactId>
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
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- The node serves the manual, and the files that the manual links to. -->
      <resource>
        <directory>..</directory>
        <targetPath>manual</targetPath>
        <includes>
          <include>CHANGELOG.md</include>
          <include>SECURITY.md</include>
          <include>docs/**</include>
          <include>config/**</include>
          <include>proto/src/main/proto/**</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>fonts</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <macrodef name="font">
                  <attribute name="jar"/>
                  <sequential>
                    <unzip src="@{jar}" dest="${project.build.outputDirectory}/page/fonts" overwrite="false">
                      <patternset includes="**/*-latin*-400-normal.woff2 **/*-latin*-500-normal.woff2
                                            **/*-latin*-600-normal.woff2 **/LICENSE"/>
                      <flattenmapper/>
                    </unzip>
                    <!-- Sbom.java finds the font's name and version in this file. -->
                    <unzip src="@{jar}" dest="${project.build.outputDirectory}" overwrite="false">
                      <patternset includes="META-INF/maven/**/pom.properties"/>
                    </unzip>
                  </sequential>
                </macrodef>
                <font jar="${org.mvnpm.at.fontsource:inter:jar}"/>
                <font jar="${org.webjars.npm:fontsource__jetbrains-mono:jar}"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <forkCount>${waiting.forks}</forkCount>
          <!-- On a busy machine, a commit would otherwise reply before its warnings are complete. -->
          <systemPropertyVariables>
            <swarmdns.check-millis>20000</swarmdns.check-millis>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <!-- Builds a test jar, because the tests of swarmdns-server use fixtures from this module. -->
      <plugin>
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
