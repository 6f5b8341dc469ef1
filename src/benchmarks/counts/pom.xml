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

  <artifactId>synod-benchmarks-counts</artifactId>
  <description>Counts the calls, allocations and system calls of a request.</description>

  <dependencies>
    <dependency>
      <groupId>synod</groupId>
      <artifactId>synod-benchmarks-redis</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <!-- The simulator needs Logback. -->
        <exclusion>
          <groupId>org.slf4j</groupId>
          <artifactId>slf4j-simple</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- run.sh takes it from the version that it counts. -->
    <dependency>
      <groupId>synod</groupId>
      <artifactId>synod-sim</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- Inserts the counters into class files. Unlike java.lang.classfile, it keeps their stack maps,
         and is no part of the JDK, whose classes the counters go into. -->
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
      <version>9.11.1</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Premain-Class>synod.benchmarks.counts.Agent</Premain-Class>
              <Can-Retransform-Classes>true</Can-Retransform-Classes>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
