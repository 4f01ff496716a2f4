<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="err" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <!-- A line that is logged inside a run ends with the run's rule, id and trace. -->
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX,UTC} %-5level %logger{20} - %msg%replace( [%X{rule} %X{run} %X{trace_id}]){' \[ +\]$', ''}%n</pattern>
    </encoder>
  </appender>
  <root level="INFO">
    <appender-ref ref="err"/>
  </root>
  <logger name="org.apache.pekko" level="WARN"/>
  <!-- Steps report what goes wrong with a connection. -->
  <logger name="com.zaxxer.hikari" level="ERROR"/>
  <logger name="io.helidon" level="WARN"/>
  <!-- It looks for a graphics card that nothing here needs. -->
  <logger name="ai.djl" level="ERROR"/>
  <!-- A client that disconnects mid-request is not worth a warning. -->
  <logger name="io.helidon.common.socket" level="ERROR"/>
</configuration>
