<?xml version="1.0" encoding="UTF-8"?>
<!--
  RocksDB's library, for "run-cluster.sh migrate" alone. Commit d908e0a kept its data in RocksDB, and nothing else can
  read that. The server does not use RocksDB, so its own pom and target/lib stay free of its 84 MB.

  The command copies the jar to target/migrate, and runs src/offline/rocksdb/RocksTables.java with it.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>synod</groupId>
  <artifactId>synod-migrate</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <dependencies>
    <dependency>
      <!-- The version that wrote the data. -->
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
      <version>11.14.0</version>
    </dependency>
  </dependencies>

  <build>
    <directory>${project.basedir}/../../../target/migrate</directory>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
