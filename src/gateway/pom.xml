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

  <!-- Programs that depend on synod-core get the protocol, Lua and the state through it. -->
  <artifactId>synod-core</artifactId>
  <name>Synod gateway</name>
  <description>Keeps a client's command until it is answered.</description>

  <properties>
    <module.name>synod.core</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>synod</groupId>
      <artifactId>synod-state</artifactId>
      <version>${project.version}</version>
    </dependency>

    <dependency>
      <groupId>synod</groupId>
      <artifactId>synod-state</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>synod</groupId>
      <artifactId>synod-base</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
