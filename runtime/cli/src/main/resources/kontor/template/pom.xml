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

  <!-- Kontor's libraries travel with the project. If your company has them in a repository of its own, put its
       address here, write <relativePath/> above, and delete .mvn/repository. -->
  <repositories>
    <repository>
      <id>kontor</id>
      <url>file://${project.basedir}/.mvn/repository</url>
    </repository>
  </repositories>
</project>
