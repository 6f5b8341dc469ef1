<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>synod</groupId>
  <artifactId>synod-parent</artifactId>
  <version>0.9.0</version>
  <packaging>pom</packaging>
  <name>Synod, all modules</name>
  <description>A durable, linearizable key-value store for the JVM, replicated by Multi-Paxos.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <!-- A module uses only those above it. src/README.md describes them. -->
  <modules>
    <module>src/base</module>
    <module>src/paxos</module>
    <module>src/lua</module>
    <module>src/state</module>
    <module>src/gateway</module>
    <module>src/client</module>
    <module>src/server</module>
    <module>src/console</module>
    <module>src/offline</module>
    <module>src/transfer</module>
    <module>src/launcher</module>
    <module>src/testing</module>
    <module>src/pekko</module>
    <module>src/simulator</module>
    <module>src/dist</module>
    <module>src/acceptance</module>
  </modules>

  <properties>
    <top>${maven.multiModuleProjectDirectory}</top>
    <launcher.jar>${top}/target/synod.jar</launcher.jar>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <!-- True for modules that "mvn install" and "mvn deploy" leave out. -->
    <unpublished>false</unpublished>
    <maven.install.skip>${unpublished}</maven.install.skip>
    <maven.deploy.skip>${unpublished}</maven.deploy.skip>

    <!-- The newest Akka on Maven Central that is under Apache-2.0: its change date has passed. -->
    <akka.version>2.8.5</akka.version>
    <logback.version>1.6.10</logback.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.3</junit.version>
    <jedis.version>8.0.2</jedis.version>
    <lettuce.version>7.9.0.RELEASE</lettuce.version>
    <redisson.version>4.9.0</redisson.version>
    <errorprone.version>2.54.0</errorprone.version>
    <maven.compiler.failOnWarning>true</maven.compiler.failOnWarning>
    <errorprone.options/>

    <!-- "mvn verify" runs the tests without one of these tags: docs/CONTRIBUTING.md. -->
    <groups/>
    <excludedGroups>slow,full,model,soak,variant</excludedGroups>
    <!-- So many test classes run beside each other, each in a process of its own. -->
    <tests.forks>2</tests.forks>
    <forkCount>${tests.forks}</forkCount>
    <!-- Akka and Netty use Unsafe and native code, of which the JVM would warn. -->
    <tests.jvm>-XX:MetaspaceSize=256m -XX:+UseSerialGC --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED</tests.jvm>
    <!-- Most tests end before the JVM's optimizing compiler pays for itself. -->
    <tests.compilers>-XX:TieredStopAtLevel=1</tests.compilers>
    <!-- How long SoakIT makes trouble, and each how many-th step EveryStepIT spoils. -->
    <soak.seconds>30</soak.seconds>
    <steps.each>20</steps.each>
    <!-- HabitsIT sends so many times the usual volume. -->
    <habits.scale>1</habits.scale>
    <!-- The seed of the tests with the tag "fresh", and how many simulations begin at it. -->
    <tests.seed>sources</tests.seed>
    <sim.fresh>10</sim.fresh>
    <trimStackTrace>false</trimStackTrace>
    <!-- -Dtest and -Dit.test name a class that only one module has. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- Akka asks for Jackson 2.13, which has CVE-2025-52999 (unbounded nesting). -->
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>2.23.1</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>4.2.22.Final</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- Otherwise the older one that JUnit asks for would go into target/lib. -->
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <!-- logback needs slf4j 2. Akka asks for 1.7, with which logging is silently off. -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>2.0.20</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>${junit.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- For the listeners in synod.fixtures.reports, and for BugsTest, which runs single tests. -->
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <version>${junit.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <executions>
            <execution>
              <id>default-jar</id>
              <configuration>
                <archive>
                  <manifestEntries>
                    <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
                  </manifestEntries>
                </archive>
              </configuration>
            </execution>
            <execution>
              <!-- Later modules use these fixtures. Maven asks for the jar even if it skips tests. -->
              <id>fixtures</id>
              <goals><goal>test-jar</goal></goals>
              <configuration><skip>false</skip></configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
          <executions>
            <execution>
              <!-- For the profiles start, stop and console. The launcher runs in Maven's JVM and
                   ends it, so no stack trace or summary of modules hides its output. -->
              <id>launcher</id>
              <inherited>false</inherited>
              <phase>validate</phase>
              <goals><goal>java</goal></goals>
              <configuration>
                <mainClass>synod.tools.launcher.Main</mainClass>
                <additionalClasspathElements>
                  <element>${launcher.jar}</element>
                </additionalClasspathElements>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
          </execution>
        </executions>
        <configuration>
          <rules>
            <requireJavaVersion><version>[25,)</version></requireJavaVersion>
            <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
            <bannedDependencies>
              <excludes>
                <exclude>org.lz4:lz4-java</exclude>
                <exclude>org.lmdbjava:lmdbjava</exclude>
              </excludes>
            </bannedDependencies>
          </rules>
        </configuration>
      </plugin>
      <plugin>
        <!-- "mvn spotless:apply" lays out the code. -->
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <java>
            <includes>
              <include>src/*/java/**/*.java</include>
              <include>rocksdb/*.java</include>
            </includes>
            <googleJavaFormat><version>2.0.0</version></googleJavaFormat>
            <removeUnusedImports/>
          </java>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-classfile</arg>
            <!-- Otherwise each start generates classes for each shape of a concatenation. -->
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <workingDirectory>${top}</workingDirectory>
          <runOrder>alphabetical</runOrder>
          <!-- In the locale C, Java makes no file whose name has other letters than ASCII. -->
          <environmentVariables><LC_ALL>C.UTF-8</LC_ALL></environmentVariables>
          <!-- Without the 0x, Maven would take it for a property of its own that is missing. -->
          <systemPropertyVariables>
            <tests.fork>0x${surefire.forkNumber}</tests.fork>
            <tests.reports>${top}/target/tests</tests.reports>
            <tests.seed>${tests.seed}</tests.seed>
            <sim.fresh>${sim.fresh}</sim.fresh>
          </systemPropertyVariables>
          <argLine>-Xmx1g -Xmn128m ${tests.jvm} ${tests.compilers}</argLine>
        </configuration>
      </plugin>
      <plugin>
        <!-- Tests named *IT start real processes. -->
        <artifactId>maven-failsafe-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution>
            <goals><goal>integration-test</goal><goal>verify</goal></goals>
          </execution>
        </executions>
        <configuration>
          <workingDirectory>${top}</workingDirectory>
          <!-- Failsafe no longer reads -DskipTests by itself. -->
          <skipTests>${skipTests}</skipTests>
          <!-- The last ones are short, so neither process waits long for the other. -->
          <runOrder>alphabetical</runOrder>
          <systemPropertyVariables>
            <tests.fork>0x${surefire.forkNumber}</tests.fork>
            <tests.reports>${top}/target/tests</tests.reports>
            <tests.seed>${tests.seed}</tests.seed>
            <synod.home>${top}</synod.home>
            <soak.seconds>${soak.seconds}</soak.seconds>
            <steps.each>${steps.each}</steps.each>
            <habits.scale>${habits.scale}</habits.scale>
          </systemPropertyVariables>
          <argLine>${tests.jvm} -XX:TieredStopAtLevel=1</argLine>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
        <version>3.5.0</version>
        <executions>
          <execution>
            <phase>install</phase>
            <goals><goal>jar-no-fork</goal></goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <!-- In legacy mode, 3.12 does not find the sources that sourceFileIncludes leaves out. -->
        <version>3.11.2</version>
        <executions>
          <execution>
            <phase>install</phase>
            <goals><goal>jar</goal></goals>
          </execution>
        </executions>
        <configuration>
          <doclint>all,-missing</doclint>
          <failOnWarnings>true</failOnWarnings>
          <legacyMode>true</legacyMode>
          <detectOfflineLinks>false</detectOfflineLinks>
          <quiet>true</quiet>
          <use>false</use>
        </configuration>
      </plugin>
      <plugin>
        <!-- The default execution would run before the sources and the Javadoc are packed. -->
        <artifactId>maven-install-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>default-install</id>
            <phase>none</phase>
          </execution>
          <execution>
            <goals><goal>install</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- "mvn -Pstart" builds as run-cluster.sh does, and starts the replicas. A second Maven
           does the build, because a profile cannot leave out the modules of the tests. -->
      <id>start</id>
      <build>
        <defaultGoal>validate</defaultGoal>
        <plugins>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <version>3.2.0</version>
            <inherited>false</inherited>
            <executions>
              <execution>
                <id>build</id>
                <phase>validate</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target><ant antfile="${top}/.mvn/build-for-start.xml"/></target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <configuration>
              <arguments><argument>start</argument></arguments>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- "mvn -Pstop" stops the replicas. After "mvn clean" it first builds the launcher again. -->
      <id>stop</id>
      <build>
        <defaultGoal>validate</defaultGoal>
        <plugins>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <version>3.2.0</version>
            <inherited>false</inherited>
            <executions>
              <execution>
                <id>build</id>
                <phase>validate</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target>
                    <ant antfile="${top}/.mvn/build-for-start.xml" target="build-if-missing"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <configuration>
              <arguments><argument>stop</argument></arguments>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn -q -Dconsole="get a" runs one command of the console. -->
      <id>console</id>
      <activation>
        <property><name>console</name></property>
      </activation>
      <properties>
        <console>help</console>
      </properties>
      <build>
        <defaultGoal>validate</defaultGoal>
        <plugins>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <configuration>
              <rules combine.self="override">
                <requireFilesExist>
                  <files><file>${launcher.jar}</file></files>
                  <message>target/synod.jar is missing: 'mvn -Pstart' builds it, and starts the replicas that do not run.</message>
                </requireFilesExist>
              </rules>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <configuration>
              <systemProperties>
                <systemProperty><key>synod.maven-console</key><value>true</value></systemProperty>
              </systemProperties>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The formatter, Error Prone and NullAway, which take five times as long as compiling. It
           has its own directory, because Maven would not check what another build has compiled. -->
      <id>lint</id>
      <activation>
        <property>
          <name>env.CI</name>
          <value>true</value>
        </property>
      </activation>
      <build>
        <directory>target/lint</directory>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>process-sources</phase>
                <goals><goal>check</goal></goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append"><arg>-Xdoclint:reference</arg></compilerArgs>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -Xep:NullAway:ERROR -Xep:DefaultLocale:ERROR -XepOpt:NullAway:AnnotatedPackages=synod ${errorprone.options}</arg>
                  </compilerArgs>
                  <annotationProcessorPaths>
                    <path>
                      <groupId>com.google.errorprone</groupId>
                      <artifactId>error_prone_core</artifactId>
                      <version>${errorprone.version}</version>
                    </path>
                    <path>
                      <groupId>com.uber.nullaway</groupId>
                      <artifactId>nullaway</artifactId>
                      <version>0.14.4</version>
                    </path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Only the jars, as run-cluster.sh builds them: no tests and no checks, even with CI=true.
           It has its own directory, so that the next build of the tests shows the warnings. -->
      <id>quick</id>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <maven.compiler.failOnWarning>false</maven.compiler.failOnWarning>
        <spotless.check.skip>true</spotless.check.skip>
        <quick.directory>target/quick</quick.directory>
      </properties>
      <build>
        <directory>${quick.directory}</directory>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.self="override"><arg>-XDstringConcat=inline</arg></compilerArgs>
                  <annotationProcessorPaths combine.self="override"/>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The build for a first start, with -Pquick. Maven would fetch the plugins and libraries
           of the tests even to skip them. The simulator is left out too: see src/dist/pom.xml. -->
      <id>lean</id>
      <activation>
        <property>
          <name>lean</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>default</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testResources</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>default</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>fixtures</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Compiles only changed files. Otherwise Maven compiles their module and all after it. -->
      <id>edit</id>
      <properties>
        <maven.compiler.useIncrementalCompilation>false</maven.compiler.useIncrementalCompilation>
      </properties>
    </profile>
    <profile>
      <!-- The tests that take longer, or need more than a JDK. -->
      <id>full</id>
      <modules>
        <module>src/libraries</module>
        <module>src/links</module>
      </modules>
      <properties>
        <groups>slow | full | model | fresh</groups>
        <excludedGroups>variant</excludedGroups>
        <sim.fresh>50</sim.fresh>
        <!-- Without these bounds, compiling the simulator takes as long as its first thousand seeds. -->
        <tests.compilers>-XX:InlineSmallCode=1000 -XX:MaxInlineLevel=9 -XX:FreqInlineSize=120 -XX:Tier4InvocationThreshold=15000 -XX:Tier4MinInvocationThreshold=2000 -XX:Tier4CompileThreshold=50000</tests.compilers>
      </properties>
    </profile>
    <profile>
      <!-- A class that -Dtest names runs with its long tests, but without those of -Psoak. -->
      <id>named</id>
      <activation>
        <property><name>test</name></property>
      </activation>
      <properties>
        <groups/>
        <excludedGroups>variant | (soak &amp; !full)</excludedGroups>
      </properties>
    </profile>
    <profile>
      <!-- The tests that can take as long as one likes, and variants of long tests. -->
      <id>soak</id>
      <modules>
        <module>src/libraries</module>
      </modules>
      <properties>
        <groups>soak | variant</groups>
        <excludedGroups/>
        <tests.forks>1</tests.forks>
        <tests.compilers/>
        <soak.seconds>300</soak.seconds>
        <steps.each>1</steps.each>
        <habits.scale>10</habits.scale>
      </properties>
    </profile>
    <profile>
      <!-- Searches with new seeds. All other builds of one commit use the same ones. -->
      <id>explore</id>
      <properties>
        <groups>fresh</groups>
        <excludedGroups/>
        <tests.compilers/>
        <tests.seed>new</tests.seed>
        <sim.fresh>2000</sim.fresh>
      </properties>
    </profile>
    <profile>
      <!-- Mutation testing, in place of the tests: docs/CONTRIBUTING.md. -->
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
              <!-- Some modules have none of these classes. -->
              <failWhenNoMutations>false</failWhenNoMutations>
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
              <reportsDirectory>${top}/target/pit-reports/${project.artifactId}</reportsDirectory>
              <timestampedReports>false</timestampedReports>
              <verbosity>NO_SPINNER</verbosity>
              <outputFormats>HTML,CSV,XML</outputFormats>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- src/benchmarks/run.sh builds with it: docs/reference/performance.md. -->
      <id>benchmarks</id>
      <modules>
        <module>src/links</module>
        <module>src/benchmarks</module>
      </modules>
    </profile>
  </profiles>
</project>
