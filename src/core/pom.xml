<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>synod</groupId>
    <artifactId>synod-parent</artifactId>
    <version>0.4.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>synod-core</artifactId>
  <name>Synod core</name>
  <description>The protocol, the commands and the state. Needs only the JDK.</description>

  <properties>
    <module.name>synod.core</module.name>
  </properties>

  <dependencies>
    <!-- @NullMarked and @Nullable, read by NullAway. -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>${jspecify.version}</version>
    </dependency>
    <!-- @FormatMethod: a wrong format string is a compile error. -->
    <dependency>
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_annotations</artifactId>
      <version>${errorprone.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- Mutation testing, in place of the tests: docs/internals/verification.md. -->
      <id>pit</id>
      <properties>
        <pit.classes>synod.paxos.*,synod.ring.*,synod.gateway.*,synod.store.*</pit.classes>
        <pit.tests>synod.paxos.*Test,synod.ring.*Test,synod.gateway.*Test,synod.store.*Test</pit.tests>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <skipTests>true</skipTests>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>1.30.2</version>
            <dependencies>
              <!-- It runs JUnit 6 too: pitest-maven takes the launcher of the tests' own version. -->
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>1.2.3</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <phase>test</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <targetClasses>${pit.classes}</targetClasses>
              <targetTests>${pit.tests}</targetTests>
              <!-- They run thousands of worlds, so each mutation would take seconds. -->
              <excludedTestClasses>
                <param>synod.*SeedsTest</param>
              </excludedTestClasses>
              <!-- Each class has its own process, which lives too short for the second compiler. -->
              <parseSurefireArgLine>false</parseSurefireArgLine>
              <argLine>-Xmx600m -XX:+UseSerialGC -XX:TieredStopAtLevel=1</argLine>
              <threads>2</threads>
              <!-- A busy machine must not look like an endless loop, which counts as killed. -->
              <timeoutConstant>10000</timeoutConstant>
              <reportsDirectory>${top}/target/pit-reports</reportsDirectory>
              <timestampedReports>false</timestampedReports>
              <verbosity>NO_SPINNER</verbosity>
              <outputFormats>HTML,CSV,XML</outputFormats>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
