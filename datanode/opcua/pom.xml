<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.sluice</groupId><artifactId>sluice-datanode-parent</artifactId><version>0.7.0</version></parent>
  <artifactId>sluice-datanode-opcua</artifactId>
  <name>Sluice datanode opcua</name>
  <description>Connects collectors to OPC UA servers. Its libraries are the Debian package sluice-opcua.</description>

  <properties>
    <!-- Milo needs Netty 4.1, so this module runs in its own class loader. -->
    <netty.version>4.1.142.Final</netty.version>
  </properties>

  <dependencies>
    <dependency><groupId>org.eclipse.milo</groupId><artifactId>milo-sdk-client</artifactId><version>${milo.version}</version></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>provided</scope></dependency>
    <!-- For the simulated PLC of the demo and the benchmark. -->
    <dependency><groupId>org.eclipse.milo</groupId><artifactId>milo-sdk-server</artifactId><version>${milo.version}</version></dependency>
    <dependency>
      <groupId>io.sluice</groupId><artifactId>sluice-datanode-protocol</artifactId><scope>provided</scope>
      <exclusions><exclusion><groupId>io.netty</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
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
      <!-- This module's jar and Milo, side by side in target/lib. The node provides Bouncy Castle and SLF4J. -->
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
              <includeGroupIds>org.eclipse.milo,com.digitalpetri,io.netty</includeGroupIds>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
