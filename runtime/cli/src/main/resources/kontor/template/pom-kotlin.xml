<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>

  <!-- Brings the language, its annotation processor, JUnit and the test kit. -->
  <parent>
    <groupId>kontor</groupId>
    <artifactId>kontor-business</artifactId>
    <version>0.0.0-template</version>
    <relativePath>.mvn/repository/kontor/kontor-business/0.0.0-template/kontor-business-0.0.0-template.pom</relativePath>
  </parent>
  <groupId>my.template</groupId>
  <artifactId>my-template</artifactId>
  <version>1.0</version>

  <properties>
    <kotlin.version>2.4.21</kotlin.version>
    <kotlin.compiler.daemon>false</kotlin.compiler.daemon>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.jetbrains.kotlin</groupId>
      <artifactId>kotlin-stdlib</artifactId>
      <version>${kotlin.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Kotlin's compiler leaves the class of a renamed business behind, whose rules would then run twice. -->
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>earlier-classes</id>
            <phase>initialize</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset><directory>${project.build.outputDirectory}</directory></fileset>
                <fileset><directory>${project.build.testOutputDirectory}</directory></fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Runs after the Java compiler, which generates $ from the nouns. -->
      <plugin>
        <groupId>org.jetbrains.kotlin</groupId>
        <artifactId>kotlin-maven-plugin</artifactId>
        <version>${kotlin.version}</version>
        <configuration>
          <jvmTarget>25</jvmTarget>
          <javaParameters>true</javaParameters>
        </configuration>
        <executions>
          <execution>
            <id>compile</id>
            <goals><goal>compile</goal></goals>
            <configuration>
              <sourceDirs><sourceDir>src/main/kotlin</sourceDir></sourceDirs>
            </configuration>
          </execution>
          <execution>
            <id>test-compile</id>
            <goals><goal>test-compile</goal></goals>
            <configuration>
              <sourceDirs><sourceDir>src/test/kotlin</sourceDir></sourceDirs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <!-- Kontor's libraries travel with the project. If your company has them in a repository of its own, put its
       address here, write <relativePath/> above, and delete .mvn/repository. -->
  <repositories>
    <repository>
      <id>kontor</id>
      <url>file://${project.basedir}/.mvn/repository</url>
    </repository>
  </repositories>
</project>
