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
  <artifactId>kontor-dist</artifactId>
  <description>What people install: a folder, the archive of it, and the tests that use it as they do.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <folder>${project.build.directory}/kontor-${project.version}</folder>
    <root>${project.basedir}/../..</root>
    <!-- Scripts expect it there. -->
    <node.jar>${root}/runtime/node/target/kontor-node.jar</node.jar>
    <!-- One test alone leaves a core idle while its node starts, stops or fails over. -->
    <kontor.test.classes>3</kontor.test.classes>
  </properties>

  <!-- The command line, with the node, goes into the node's jar. The others are named so that they are built first. -->
  <dependencies>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-repository</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>provided</scope>
      <!-- By this path the test kit would bring its test frameworks into the node's jar. -->
      <exclusions>
        <exclusion>
          <groupId>kontor</groupId>
          <artifactId>kontor-testkit</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-examples-apifirst</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-examples-marketplace</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-examples-newsletter</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-examples-patterns</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-examples-saas</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-examples-shop</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- The Javadoc of the SDK is built against the node's jar. -->
    <dependency>
      <groupId>org.jetbrains</groupId>
      <artifactId>annotations</artifactId>
      <version>${jetbrains-annotations.version}</version>
    </dependency>
    <!-- The node does not use the test kit, but released programs may load its classes from the node's jar. -->
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-testkit</artifactId>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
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
            <!-- One jar with everything that a node needs. -->
            <id>node-jar</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <pathconvert property="tool.classpath" refid="maven.plugin.classpath" />
                <pathconvert property="node.classpath" refid="maven.runtime.classpath" />
                <exec executable="${java.home}/bin/java" failonerror="true">
                  <arg line="-XX:TieredStopAtLevel=1 -cp" />
                  <arg value="${tool.classpath}" />
                  <arg file="${project.basedir}/src/build/NodeJar.java" />
                  <arg file="${node.jar}" />
                  <arg value="${project.version}" />
                  <arg value="${project.build.outputTimestamp}" />
                  <arg value="${node.classpath}" />
                </exec>
              </target>
            </configuration>
          </execution>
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
                  <fileset dir="${project.basedir}/src" includes="bin/** conf/** lib/**" />
                  <fileset dir="${root}" includes="conf/** docs/** README.md ARCHITECTURE.md CHANGELOG.md LICENSE" />
                  <fileset dir="${root}/runtime/repository/target" includes="repository/**" />
                  <fileset dir="${root}" includes="business-examples/**" excludes="**/target/** **/src/test/** **/pom.xml **/client/**" />
                </copy>
                <copy todir="${folder}/lib" file="${node.jar}" preservelastmodified="true" />
                <copy todir="${folder}/business-examples">
                  <fileset dir="${root}/business-examples" includes="*/target/*-${project.version}.jar" />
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
        <!-- For WorkshopKillNineIT. -->
        <dependency>
          <groupId>com.icegreen</groupId>
          <artifactId>greenmail</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- Named so that it is built first; StorefrontIT starts its jar. -->
        <dependency>
          <groupId>kontor</groupId>
          <artifactId>kontor-examples-storefront</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <!-- For TracesIT. -->
        <dependency>
          <groupId>io.opentelemetry.proto</groupId>
          <artifactId>opentelemetry-proto</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>kontor</groupId>
          <artifactId>kontor-cli</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.tngtech.archunit</groupId>
          <artifactId>archunit-junit6</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- The models of Kubernetes' API, to which docker/kubernetes must conform. -->
        <dependency>
          <groupId>io.kubernetes</groupId>
          <artifactId>client-java-api</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.yaml</groupId>
          <artifactId>snakeyaml</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>kontor</groupId>
          <artifactId>kontor-tables</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>kontor</groupId>
          <artifactId>kontor-seeds</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <systemPropertyVariables>
                <kontor.archive>${folder}</kontor.archive>
                <kontor.version>${project.version}</kontor.version>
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
            <!-- The libraries in the node's jar, for vulnerability scanners. Maven skips this when it is offline. -->
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>2.9.3</version>
            <executions>
              <execution>
                <id>bill-of-materials</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>makeBom</goal>
                </goals>
                <configuration>
                  <projectType>application</projectType>
                  <includeProvidedScope>false</includeProvidedScope>
                  <outputFormat>json</outputFormat>
                  <outputName>sbom.cdx</outputName>
                  <skipNotDeployed>false</skipNotDeployed>
                  <skipAttach>true</skipAttach>
                </configuration>
              </execution>
            </executions>
          </plugin>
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
                    <!-- Moved, so that a build that skips it packs no outdated one. -->
                    <move todir="${folder}">
                      <fileset dir="${project.build.directory}" includes="sbom.cdx.json" />
                    </move>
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
