<!--
  A template with the default settings of a replica's log. To change them, copy this file to
  conf/logback.xml (Debian's package: /etc/synod/logback.xml), edit it, and restart the replica.
  The launcher sets synod.logs to the directory of the logs, and synod.id to the replica.
-->
<configuration>
  <!-- Logback prints nothing about itself. Remove this line to see mistakes in this file. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <shutdownHook class="ch.qos.logback.core.hook.DefaultShutdownHook"/>

  <variable name="LINE"
            value="%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level ${synod.id:-?} %logger{0} - %msg%n%rootException{30}"/>
  <variable name="LOGS" value="${synod.logs:-run/logs}"/>

  <appender name="FILE" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${LOGS}/replica-${synod.id:-0}.log</file>
    <!-- The cap keeps a flood of lines from filling the disk of the replicated log. -->
    <rollingPolicy class="ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy">
      <fileNamePattern>${LOGS}/replica-${synod.id:-0}.%d{yyyy-MM-dd}.%i.log</fileNamePattern>
      <maxFileSize>8MB</maxFileSize>
      <maxHistory>14</maxHistory>
      <totalSizeCap>40MB</totalSizeCap>
    </rollingPolicy>
    <encoder>
      <pattern>${LINE}</pattern>
    </encoder>
  </appender>

  <!-- The event loop logs too, and must not wait for a disk that hangs. -->
  <appender name="FILE-LATER" class="ch.qos.logback.classic.AsyncAppender">
    <queueSize>1024</queueSize>
    <discardingThreshold>0</discardingThreshold>
    <neverBlock>true</neverBlock>
    <appender-ref ref="FILE"/>
  </appender>

  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <!-- The launcher sets synod.stdout to OFF for replicas in the background. -->
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
      <level>${synod.stdout:-ALL}</level>
    </filter>
    <encoder>
      <pattern>${LINE}</pattern>
    </encoder>
  </appender>

  <logger name="synod" level="INFO"/>
  <logger name="akka" level="WARN"/>
  <!-- Synod reports a dead peer once, and Artery would report each attempt to connect. -->
  <logger name="akka.remote.artery" level="ERROR"/>
  <logger name="akka.stream" level="ERROR"/>
  <!-- Akka's membership is for display only. -->
  <logger name="akka.cluster" level="ERROR"/>
  <logger name="akka.remote.PhiAccrualFailureDetector" level="OFF"/>
  <!-- The last line of the log reports a port in use. This logger would add a stack trace. -->
  <logger name="akka.io.TcpListener" level="OFF"/>
  <logger name="io.netty" level="WARN"/>

  <root level="WARN">
    <appender-ref ref="FILE-LATER"/>
    <appender-ref ref="CONSOLE"/>
  </root>
</configuration>
