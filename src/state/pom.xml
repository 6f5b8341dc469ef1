<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>synod</groupId>
    <artifactId>synod-parent</artifactId>
    <version>0.9.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>synod-state</artifactId>
  <name>Synod state</name>
  <description>The replicated state machine: the commands of Redis, users, keys and sessions.</description>

  <properties>
    <module.name>synod.state</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>synod</groupId>
      <artifactId>synod-paxos</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>synod</groupId>
      <artifactId>synod-lua</artifactId>
      <version>${project.version}</version>
    </dependency>

    <dependency>
      <groupId>synod</groupId>
      <artifactId>synod-base</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>synod</groupId>
      <artifactId>synod-lua</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- PinnedConstantsTest compiles the sources of base again. -->
    <dependency>
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_annotations</artifactId>
      <version>${errorprone.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
