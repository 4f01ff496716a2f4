<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <!-- These tests cause failures on purpose, so their log entries are noise. -->
  <root level="OFF"/>
</configuration>
