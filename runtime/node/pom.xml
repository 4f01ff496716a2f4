<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>kontor</groupId>
    <artifactId>kontor-parent</artifactId>
    <version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>kontor-node</artifactId>
  <description>Main, wiring, configuration and CLI of a node; the tests of the architecture.</description>

  <properties>
    <!-- No other module is left to build at the same time, and many tests wait for a browser or a timer. -->
    <kontor.test.classes>3</kontor.test.classes>
  </properties>

  <dependencies>
    <!-- The JavaScript libraries of the console. -->
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>preact</artifactId>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>uplot</artifactId>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-sdk</artifactId>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-kernel</artifactId>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-store</artifactId>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-pekko</artifactId>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-ingress</artifactId>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-connectors</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <!-- Reads and writes the tables of import and export. -->
    <dependency>
      <groupId>de.siegmar</groupId>
      <artifactId>fastcsv</artifactId>
    </dependency>
    <dependency>
      <groupId>org.dhatim</groupId>
      <artifactId>fastexcel</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.poi</groupId>
      <artifactId>poi-ooxml</artifactId>
    </dependency>
    <!-- POI logs through Log4j's API. -->
    <dependency>
      <groupId>org.apache.logging.log4j</groupId>
      <artifactId>log4j-to-slf4j</artifactId>
    </dependency>
    <!-- Detects the encoding of a file to import. -->
    <dependency>
      <groupId>com.ibm.icu</groupId>
      <artifactId>icu4j</artifactId>
    </dependency>
    <!-- For `kontor dev`: the class path of a business's project. -->
    <dependency>
      <groupId>eu.maveniverse.maven.mima</groupId>
      <artifactId>context</artifactId>
    </dependency>
    <dependency>
      <groupId>eu.maveniverse.maven.mima.runtime</groupId>
      <artifactId>standalone-static</artifactId>
    </dependency>
    <dependency>
      <groupId>eu.maveniverse.maven.mima.extensions</groupId>
      <artifactId>mmr</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
    <!-- Helidon logs through java.util.logging. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>jul-to-slf4j</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe</groupId>
      <artifactId>config</artifactId>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-sdk-extension-autoconfigure</artifactId>
    </dependency>
    <!-- Sends with the JDK's HTTP client. -->
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-exporter-otlp</artifactId>
      <exclusions>
        <exclusion>
          <groupId>io.opentelemetry</groupId>
          <artifactId>opentelemetry-exporter-sender-okhttp</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-exporter-sender-jdk</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <!-- The entry of the jar must load on a Java that is too old, to say so. -->
            <id>launcher</id>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <release>8</release>
              <proc>none</proc>
              <compileSourceRoots>
                <compileSourceRoot>${project.basedir}/src/launcher/java</compileSourceRoot>
              </compileSourceRoots>
              <compilerArgs combine.self="override">
                <arg>-Xlint:-options</arg>
              </compilerArgs>
            </configuration>
          </execution>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <annotationProcessorPaths combine.children="append">
                <path>
                  <groupId>kontor</groupId>
                  <artifactId>kontor-vocabulary</artifactId>
                  <version>${project.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- One jar with everything that a node needs. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <dependencies>
          <dependency>
            <groupId>org.apache.commons</groupId>
            <artifactId>commons-compress</artifactId>
            <version>${commons-compress.version}</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <id>node-jar</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <pathconvert property="tool.classpath" refid="maven.plugin.classpath" />
                <pathconvert property="node.classpath">
                  <path location="${project.build.directory}/${project.build.finalName}.jar" />
                  <path refid="maven.runtime.classpath" />
                </pathconvert>
                <exec executable="${java.home}/bin/java" failonerror="true">
                  <arg line="-XX:TieredStopAtLevel=1 -cp" />
                  <arg value="${tool.classpath}" />
                  <arg file="${project.basedir}/src/build/NodeJar.java" />
                  <arg file="${project.build.directory}/kontor-node.jar" />
                  <arg value="${project.version}" />
                  <arg value="${project.build.outputTimestamp}" />
                  <arg value="${node.classpath}" />
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Needed only by tests: a browser's driver, models of Kubernetes, the examples. -->
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <goals>
                  <goal>test-jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
      <dependencies>
        <dependency>
          <groupId>kontor</groupId>
          <artifactId>kontor-testkit</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>kontor</groupId>
          <artifactId>kontor-vocabulary</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>kontor</groupId>
          <artifactId>kontor-examples-saas</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>kontor</groupId>
          <artifactId>kontor-examples-shop</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>kontor</groupId>
          <artifactId>kontor-examples-patterns</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>kontor</groupId>
          <artifactId>kontor-examples-newsletter</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>kontor</groupId>
          <artifactId>kontor-examples-marketplace</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>kontor</groupId>
          <artifactId>kontor-examples-apifirst</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.postgresql</groupId>
          <artifactId>postgresql</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.h2database</groupId>
          <artifactId>h2</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.tngtech.archunit</groupId>
          <artifactId>archunit-junit6</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- Drives Debian's chromium through the console's pages. -->
        <dependency>
          <groupId>com.microsoft.playwright</groupId>
          <artifactId>playwright</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- Reads what is sent to a collector of traces. -->
        <dependency>
          <groupId>io.opentelemetry.proto</groupId>
          <artifactId>opentelemetry-proto</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- The models of Kubernetes' API, to which docker/kubernetes must conform. -->
        <dependency>
          <groupId>io.kubernetes</groupId>
          <artifactId>client-java-api</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- Reads the alerts of docker/prometheus, and the manifests next to it. -->
        <dependency>
          <groupId>org.yaml</groupId>
          <artifactId>snakeyaml</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
