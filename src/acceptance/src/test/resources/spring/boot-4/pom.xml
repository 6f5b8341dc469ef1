<?xml version="1.0" encoding="UTF-8"?>
<!-- The parent pins Netty 4.2 and JUnit 6, and its own versions of Jackson and SLF4J.
     It is the first release that the manual names, since that one pins the oldest. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.0.0</version>
    <relativePath/>
  </parent>
  <groupId>shop</groupId>
  <artifactId>boot-4</artifactId>
  <version>1</version>

  <repositories>
    <repository>
      <id>synod</id>
      <url>${synod.repository}</url>
    </repository>
  </repositories>
  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter</artifactId>
    </dependency>
    <dependency>
      <groupId>synod</groupId>
      <artifactId>synod</artifactId>
      <version>${synod.version}</version>
    </dependency>
    <dependency>
      <groupId>synod</groupId>
      <artifactId>synod-testing</artifactId>
      <version>${synod.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <testSourceDirectory>../src/test/java</testSourceDirectory>
  </build>
</project>
