<?xml version="1.0" encoding="UTF-8"?>
<!-- The parent of a business's own pom.xml. It inherits nothing from this build, which nobody outside of it needs. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>kontor</groupId>
  <artifactId>kontor-business</artifactId>
  <version>0.5.0</version>
  <packaging>pom</packaging>
  <name>Kontor business</name>
  <description>Parent of a project that holds a business: language, annotation processor, tests, plugins.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <properties>
    <kontor.version>0.5.0</kontor.version>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>25</maven.compiler.release>
    <maven.compiler.parameters>true</maven.compiler.parameters>
    <!-- Eclipse and VS Code run annotation processors only where a project asks for it. -->
    <m2e.apt.activation>jdt_apt</m2e.apt.activation>
    <!-- True for a jar without its libraries: a module that another one depends on, or one that is shaded. -->
    <kontor.libraries.skip>false</kontor.libraries.skip>
    <!-- The Jackson of the test kit. -->
    <kontor.jackson.version>2.23.1</kontor.jackson.version>
  </properties>

  <dependencies>
    <!-- A node has it, so a business's jar need not. -->
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-sdk</artifactId>
      <version>${kontor.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- Brings JUnit and AssertJ. -->
    <dependency>
      <groupId>kontor</groupId>
      <artifactId>kontor-testkit</artifactId>
      <version>${kontor.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <annotationProcessorPaths>
              <!-- Writes $. -->
              <path>
                <groupId>kontor</groupId>
                <artifactId>kontor-vocabulary</artifactId>
                <version>${kontor.version}</version>
              </path>
            </annotationProcessorPaths>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <!-- Tests have one class path, on which an older Jackson of the business would displace the test kit's. -->
            <classpathDependencyExcludes>
              <exclude>com.fasterxml.jackson.core:*</exclude>
              <exclude>com.fasterxml.jackson.datatype:jackson-datatype-jsr310</exclude>
            </classpathDependencyExcludes>
            <additionalClasspathDependencies>
              <dependency>
                <groupId>com.fasterxml.jackson.datatype</groupId>
                <artifactId>jackson-datatype-jsr310</artifactId>
                <version>${kontor.jackson.version}</version>
              </dependency>
            </additionalClasspathDependencies>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
      </plugins>
    </pluginManagement>

    <!-- The business's jar holds its libraries, unchanged, in META-INF/lib. -->
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <!-- Otherwise a library that has left the pom would stay in the jar. -->
            <id>earlier-libraries</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.outputDirectory}/META-INF/lib</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <skip>${kontor.libraries.skip}</skip>
              <silent>true</silent>
              <includeScope>runtime</includeScope>
              <excludeTypes>pom</excludeTypes>
              <!-- Two groups may have an artifact of the same name. -->
              <prependGroupId>true</prependGroupId>
              <outputDirectory>${project.build.outputDirectory}/META-INF/lib</outputDirectory>
              <!-- Their order, so that a class in two libraries is the same one on a node as in the tests. -->
              <outputFile>${project.build.outputDirectory}/META-INF/lib/classpath</outputFile>
              <prefix>.</prefix>
              <fileSeparator>/</fileSeparator>
              <pathSeparator>:</pathSeparator>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Finds the JDK 25 where Maven itself runs on an older Java. Eclipse and VS Code have their own way. -->
      <id>find-jdk</id>
      <activation>
        <jdk>(,25)</jdk>
        <property>
          <name>!m2e.version</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-toolchains-plugin</artifactId>
            <version>3.3.0</version>
            <executions>
              <execution>
                <goals>
                  <goal>select-jdk-toolchain</goal>
                </goals>
                <configuration>
                  <version>[25,)</version>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
