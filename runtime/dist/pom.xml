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
  <artifactId>kontor-dist</artifactId>
  <packaging>pom</packaging>
  <description>What people install: a folder, the archive of it, and the tests that use it as they do.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <folder>${project.build.directory}/kontor-${project.version}</folder>
    <root>${project.basedir}/../..</root>
    <!-- One test alone leaves a core idle while its node starts or stops. -->
    <kontor.test.classes>2</kontor.test.classes>
  </properties>

  <!-- Named so that they are built first: their files are copied from their target folders. -->
  <dependencies>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-node</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-repository</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-examples-apifirst</artifactId>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-examples-marketplace</artifactId>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-examples-newsletter</artifactId>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-examples-patterns</artifactId>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-examples-saas</artifactId>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-examples-shop</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>folder</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- The start-up cache of the jar before stays behind. -->
                <delete dir="${folder}" />
                <copy todir="${folder}">
                  <fileset dir="${project.basedir}/src" />
                  <fileset dir="${root}" includes="conf/** docs/** README.md CHANGELOG.md LICENSE" />
                  <fileset dir="${root}/runtime/repository/target" includes="repository/**" />
                  <fileset dir="${root}" includes="business-examples/**" excludes="**/target/** **/src/test/** **/pom.xml **/client/**" />
                </copy>
                <copy todir="${folder}/lib" file="${root}/runtime/node/target/kontor-node.jar" />
                <copy todir="${folder}/business-examples">
                  <fileset dir="${root}/business-examples" includes="*/target/*.jar" excludes="*/target/*-sources.jar" />
                  <regexpmapper from="^([^/]+)/target/(.+)$$" to="\1/\2" handledirsep="true" />
                </copy>
                <mkdir dir="${folder}/businesses" />
                <chmod perm="755">
                  <fileset dir="${folder}" includes="bin/* business-examples/*/try.sh" />
                </chmod>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The sources of these tests are in runtime/node. -->
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>kontor</groupId>
          <artifactId>kontor-node</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>kontor</groupId>
          <artifactId>kontor-vocabulary</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>kontor</groupId>
          <artifactId>kontor-testkit</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.postgresql</groupId>
          <artifactId>postgresql</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- For TracesIT. -->
        <dependency>
          <groupId>io.opentelemetry.proto</groupId>
          <artifactId>opentelemetry-proto</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <dependenciesToScan>
                <dependency>kontor:kontor-node:test-jar</dependency>
              </dependenciesToScan>
              <!-- kontor-cluster-tests runs these. -->
              <excludedGroups>cluster</excludedGroups>
              <systemPropertyVariables>
                <kontor.archive>${folder}</kontor.archive>
              </systemPropertyVariables>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>archive</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>archive</id>
                <phase>package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <tar destfile="${folder}.tar.gz" compression="gzip" longfile="posix">
                      <tarfileset dir="${folder}" prefix="kontor-${project.version}" excludes="bin/* business-examples/*/try.sh" />
                      <tarfileset dir="${folder}" prefix="kontor-${project.version}" filemode="755" includes="bin/* business-examples/*/try.sh" />
                    </tar>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
