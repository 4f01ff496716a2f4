<!-- Each trial makes the store log a failure. -->
<configuration>
  <root level="OFF" />
</configuration>
