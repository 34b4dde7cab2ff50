<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{30} - %msg%n</pattern></encoder>
  </appender>
  <!-- Tests fail tasks, damage journals and end nodes on purpose: -Dakkord.test.log=INFO shows what is said about it. -->
  <logger name="akka" level="${akkord.test.log:-OFF}"/>
  <logger name="io.akkord" level="${akkord.test.log:-OFF}"/>
  <root level="WARN"><appender-ref ref="STDERR"/></root>
</configuration>
