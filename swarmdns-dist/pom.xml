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

  <artifactId>swarmdns-dist</artifactId>
  <packaging>pom</packaging>
  <name>SwarmDNS distribution: the installable archive</name>

  <properties>
    <archive.format>tar.gz</archive.format>
    <archive.name>swarmdns-${project.version}</archive.name>
    <archive.baseDirectory>true</archive.baseDirectory>
    <sbom.phase>prepare-package</sbom.phase>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmdns-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.swarmdns</groupId>
      <artifactId>swarmctl</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>${picocli.version}</version>
      <classifier>sources</classifier>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>unsigned</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- Removes the signatures from the Bouncy Castle jars. The AOT cache (swarmdnsd prepare)
                     excludes classes from signed jars, and verifying them took a fifth of the startup time.
                     The jars were already checked when Maven downloaded them. -->
                <macrodef name="unsigned">
                  <attribute name="name"/>
                  <sequential>
                    <jar destfile="${project.build.directory}/unsigned/@{name}-${bouncycastle.version}.jar">
                      <manifest>
                        <attribute name="Multi-Release" value="true"/>
                      </manifest>
                      <zipfileset src="${org.bouncycastle:@{name}:jar}"
                                  excludes="META-INF/MANIFEST.MF,META-INF/*.SF,META-INF/*.DSA,META-INF/*.RSA"/>
                    </jar>
                  </sequential>
                </macrodef>
                <unsigned name="bcprov-jdk18on"/>
                <unsigned name="bcpkix-jdk18on"/>
                <unsigned name="bcutil-jdk18on"/>

                <!-- Recompiles picocli. It is published as Java 5 class files, which the AOT cache also
                     excludes, and loading them took a fifth of the startup time of swarmctl. -->
                <unzip src="${info.picocli:picocli:jar:sources}" dest="${project.build.directory}/picocli/java"/>
                <mkdir dir="${project.build.directory}/picocli/classes"/>
                <javac srcdir="${project.build.directory}/picocli/java" excludes="**/module-info.java"
                       destdir="${project.build.directory}/picocli/classes" release="17" encoding="UTF-8"
                       includeantruntime="false" nowarn="true"/>
                <jar destfile="${project.build.directory}/unsigned/picocli-${picocli.version}.jar"
                     basedir="${project.build.directory}/picocli/classes"/>

                <!-- Extracts the native libraries. Otherwise each start would extract them into the temporary
                     directory, which hardened systems mount with noexec. -->
                <macrodef name="native">
                  <attribute name="machine"/>
                  <attribute name="netty"/>
                  <attribute name="zstd"/>
                  <sequential>
                    <copy todir="${project.build.directory}/native/@{machine}" flatten="true">
                      <zipfileset src="${io.netty:netty-transport-native-epoll:jar:linux-@{netty}}"
                                  includes="META-INF/native/*.so"/>
                      <zipfileset src="${io.netty:netty-tcnative-boringssl-static:jar:linux-@{netty}}"
                                  includes="META-INF/native/*.so"/>
                      <zipfileset src="${io.netty:netty-codec-native-quic:jar:linux-@{netty}}"
                                  includes="META-INF/native/*.so"/>
                      <zipfileset src="${com.github.luben:zstd-jni:jar}"
                                  includes="linux/@{zstd}/*.so"/>
                    </copy>
                  </sequential>
                </macrodef>
                <native machine="x86_64" netty="x86_64" zstd="amd64"/>
                <native machine="aarch64" netty="aarch_64" zstd="aarch64"/>

                <mkdir dir="${project.build.directory}/metadata/libexec"/>
                <exec executable="bash" osfamily="unix" failonerror="true" logError="true"
                      output="${project.build.directory}/metadata/libexec/commit">
                  <arg file="${project.basedir}/../scripts/version"/>
                  <arg value="--commit"/>
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Lists the Java libraries. scripts/package adds the Java runtime and the native libraries. -->
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <executions>
          <execution>
            <phase>${sbom.phase}</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <projectType>application</projectType>
              <includeProvidedScope>false</includeProvidedScope>
              <includeBomSerialNumber>false</includeBomSerialNumber>
              <outputDirectory>${project.build.directory}/metadata</outputDirectory>
              <outputName>sbom.cdx</outputName>
              <outputFormat>json</outputFormat>
              <skipAttach>true</skipAttach>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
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
              <finalName>${archive.name}</finalName>
              <formats>
                <format>${archive.format}</format>
              </formats>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <descriptors>
                <descriptor>src/assembly.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Quick builds produce a directory instead of an archive, because the scripts run the programs
         unpacked. -->
    <profile>
      <id>quick</id>
      <activation>
        <property>
          <name>quick</name>
        </property>
      </activation>
      <properties>
        <archive.format>dir</archive.format>
        <archive.name>install</archive.name>
        <archive.baseDirectory>false</archive.baseDirectory>
        <sbom.phase>none</sbom.phase>
      </properties>
    </profile>
  </profiles>
</project>
