<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <includeBaseDirectory>${archive.baseDirectory}</includeBaseDirectory>
  <fileSets>
    <fileSet>
      <directory>src/bin</directory>
      <outputDirectory>bin</outputDirectory>
      <fileMode>0755</fileMode>
    </fileSet>
    <fileSet>
      <directory>src/libexec</directory>
      <outputDirectory>libexec</outputDirectory>
      <fileMode>0644</fileMode>
    </fileSet>
    <fileSet>
      <directory>src/systemd</directory>
      <outputDirectory>systemd</outputDirectory>
      <fileMode>0644</fileMode>
    </fileSet>
    <fileSet>
      <directory>../config</directory>
      <outputDirectory>config</outputDirectory>
      <fileMode>0644</fileMode>
    </fileSet>
    <fileSet> <!-- Referenced by docs/formats, so that other programs can read backups. -->
      <directory>../proto/src/main/proto</directory>
      <outputDirectory>proto/src/main/proto</outputDirectory>
      <fileMode>0644</fileMode>
    </fileSet>
    <fileSet> <!-- the top-level README refers to scripts/, which the archive lacks -->
      <directory>src</directory>
      <outputDirectory>/</outputDirectory>
      <includes>
        <include>README.md</include>
      </includes>
      <fileMode>0644</fileMode>
    </fileSet>
    <fileSet>
      <directory>..</directory>
      <outputDirectory>/</outputDirectory>
      <includes>
        <include>LICENSE</include>
        <include>CHANGELOG.md</include>
        <include>SECURITY.md</include>
        <include>docs/**</include>
      </includes>
      <fileMode>0644</fileMode>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/unsigned</directory>
      <outputDirectory>lib</outputDirectory>
      <fileMode>0644</fileMode>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/native</directory>
      <outputDirectory>lib/native</outputDirectory>
      <fileMode>0644</fileMode>
    </fileSet>
    <fileSet> <!-- the commit and the SBOM -->
      <directory>${project.build.directory}/metadata</directory>
      <outputDirectory>/</outputDirectory>
      <fileMode>0644</fileMode>
    </fileSet>
  </fileSets>
  <dependencySets>
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
      <excludes>
        <exclude>org.bouncycastle:*</exclude> <!-- repackaged, and added by a fileSet above -->
        <exclude>info.picocli:*</exclude> <!-- repackaged, and added by a fileSet above -->
      </excludes>
      <fileMode>0644</fileMode>
    </dependencySet>
  </dependencySets>
</assembly>
