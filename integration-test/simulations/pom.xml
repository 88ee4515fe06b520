<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.sluice</groupId><artifactId>sluice-parent</artifactId><version>0.7.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>sluice-simulations</artifactId>
  <name>Sluice simulations</name>
  <description>The simulations that span several modules. They need no release, so they run while Maven builds the rest.</description>
  <properties>
    <!-- Each simulation uses all cores. -->
    <slow.forks>1</slow.forks>
  </properties>
  <dependencies>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-confignode</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-datanode-pipe</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-common</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
