<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>synod</groupId>
    <artifactId>synod-benchmarks</artifactId>
    <version>0.9.0</version>
  </parent>

  <artifactId>synod-benchmarks-locks</artifactId>
  <description>The locks of Synod's Java client, of Curator and of Redisson.</description>

  <dependencies>
    <dependency>
      <groupId>synod</groupId>
      <artifactId>synod-benchmarks-redis</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>synod</groupId>
      <artifactId>synod-benchmarks-zookeeper</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>synod</groupId>
      <artifactId>synod-client</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.redisson</groupId>
      <artifactId>redisson</artifactId>
      <version>${redisson.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.curator</groupId>
      <artifactId>curator-recipes</artifactId>
      <version>${curator.version}</version>
    </dependency>
  </dependencies>
</project>
