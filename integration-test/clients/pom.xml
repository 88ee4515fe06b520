<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <!-- Published client libraries, each laid out in its own target/lib with the very dependencies that a user's build would
       give it. No module here inherits from the product's parent: its managed versions would mix in. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.sluice.clients</groupId>
  <artifactId>sluice-clients</artifactId>
  <version>0.1.0</version>
  <packaging>pom</packaging>
  <name>Sluice published clients</name>
  <modules>
    <module>session-1.1.2</module>
    <module>session-1.3.2</module>
    <module>session-2.0.7</module>
    <module>session-2.0.12</module>
    <module>jdbc-1.3.2</module>
    <module>jdbc-2.0.5</module>
    <module>jdbc-2.0.12</module>
  </modules>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <id>lay-out</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.basedir}/target/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
      <!-- Lets `mvn spotless:apply` resolve its prefix in these modules too. -->
      <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.12.0</version></plugin>
    </plugins>
  </build>
</project>
