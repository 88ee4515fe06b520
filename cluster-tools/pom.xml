<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.sluice</groupId><artifactId>sluice-parent</artifactId><version>0.7.0</version></parent>
  <artifactId>sluice-cluster-tools</artifactId>
  <name>Sluice cluster-tools</name>
  <description>Starts clusters as processes on loopback: the demo, the benchmark, the storm of kills, and the tests' clusters.</description>

  <dependencies>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-cli</artifactId></dependency>
    <!-- The simulated edges of the benchmark are fed by the sender's own code, which needs no more than this. -->
    <dependency>
      <groupId>io.sluice</groupId><artifactId>sluice-sync-sender</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.sluice</groupId><artifactId>sluice-common</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Jars of an earlier build must not stay on the class path when a version changes. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>earlier-jars</id>
            <phase>prepare-package</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets><fileset><directory>${project.build.directory}/lib</directory><includes><include>*.jar</include></includes><excludes><exclude>**/sluice-*-${project.version}.jar</exclude></excludes></fileset></filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The launcher's class path: this module's jar and what it runs with, side by side in target/lib. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><outputDirectory>${project.build.directory}/lib</outputDirectory></configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>run-time-jars</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
