<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.sluice</groupId><artifactId>sluice-parent</artifactId><version>0.7.0</version></parent>
  <artifactId>sluice-datanode-parent</artifactId>
  <packaging>pom</packaging>
  <name>Sluice datanode</name>

  <!-- A module depends only on modules listed before it. Query and pipe do not depend on each other. -->
  <modules>
    <module>replication</module>
    <module>cluster</module>
    <module>query</module>
    <module>pipe</module>
    <module>engine</module>
    <module>protocol</module>
    <module>opcua</module>
    <module>server</module>
  </modules>

  <properties>
    <!-- These tests mostly wait for elections and timeouts. -->
    <slow.forks>4</slow.forks>
  </properties>
  <dependencies>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-common</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-storage</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
