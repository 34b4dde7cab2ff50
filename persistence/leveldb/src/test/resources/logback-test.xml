<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{30} - %msg%n</pattern></encoder>
  </appender>
  <!-- Tests damage journals on purpose, and Akka has much to say about that. -->
  <logger name="akka" level="OFF"/>
  <logger name="io.akkord" level="OFF"/>
  <root level="WARN"><appender-ref ref="STDERR"/></root>
</configuration>
