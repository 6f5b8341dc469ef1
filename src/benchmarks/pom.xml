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

  <artifactId>synod-benchmarks</artifactId>
  <packaging>pom</packaging>
  <description>The figures of docs/reference/performance.md. run.sh builds and runs them.</description>

  <!-- Each store has a class path of its own: they need different versions of Netty and Protobuf. -->
  <modules>
    <module>harness</module>
    <module>redis</module>
    <module>zookeeper</module>
    <module>etcd</module>
    <module>jraft</module>
    <module>ratis</module>
    <module>links</module>
    <module>locks</module>
    <module>counts</module>
    <module>jmh</module>
  </modules>

  <properties>
    <module.name>synod.benchmarks</module.name>
    <unpublished>true</unpublished>

    <!-- The manual names the versions that its figures are of. -->
    <zookeeper.version>3.10.0</zookeeper.version>
    <jraft.version>1.4.1</jraft.version>
    <curator.version>5.9.0</curator.version>
    <!-- The drivers have been run with these. jetcd has to work with Debian's etcd 3.4. -->
    <ratis.version>3.3.0</ratis.version>
    <jetcd.version>0.8.7</jetcd.version>
    <rivals.netty.version>4.1.142.Final</rivals.netty.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-simple</artifactId>
        <version>2.0.20</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <!-- target/benchmarks gets the jar of each module, and a file that lists its libraries. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${top}/target/benchmarks</outputDirectory>
        </configuration>
        <executions>
          <execution>
            <id>fixtures</id>
            <phase>none</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${top}/target/benchmarks/${project.artifactId}.classpath</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
    <finalName>${project.artifactId}</finalName>
  </build>
</project>
