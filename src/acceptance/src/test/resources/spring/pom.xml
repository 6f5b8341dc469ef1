<?xml version="1.0" encoding="UTF-8"?>
<!-- Two applications with the same tests, which ArtifactsIT builds in one run of Maven. Each has
     the first release of its line of Spring Boot, which pins the oldest libraries. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>shop</groupId>
  <artifactId>spring</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <modules>
    <module>boot-3</module>
    <module>boot-4</module>
  </modules>
</project>
