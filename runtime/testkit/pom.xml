<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>kontor</groupId>
    <artifactId>kontor-parent</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>kontor-testkit</artifactId>
  <description>Rehearsals of businesses in virtual time, crash injection, contract suites of the ports.</description>

  <properties>
    <!-- A rehearsal uses one core. -->
    <kontor.test.classes>2</kontor.test.classes>
    <kontor.test.flags>${kontor.test.computing}</kontor.test.flags>
  </properties>

  <dependencies>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-sdk</artifactId>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-kernel</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>compile</scope>
    </dependency>
    <!-- The processor itself; named here so that it is built first. -->
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-vocabulary</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Optional, because its classes are copied into this jar, which has always had them. -->
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-virtual</artifactId>
      <optional>true</optional>
    </dependency>
    <!-- Its classes are copied too, because it is not published. They need Pebble. -->
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-templates</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.pebbletemplates</groupId>
      <artifactId>pebble</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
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
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>virtual-node</id>
            <!-- Before the compiler, which would otherwise see the copies of an earlier build. -->
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy todir="${project.build.outputDirectory}">
                  <fileset dir="${project.basedir}/../virtual/target/classes" />
                  <fileset dir="${project.basedir}/../templates/target/classes" />
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
        <!-- This pom is published, and the seeds are not. -->
        <file>
          <exists>${basedir}/src/test/java</exists>
        </file>
      </activation>
      <dependencies>
        <dependency>
          <groupId>kontor</groupId>
          <artifactId>kontor-seeds</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
