<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.sluice</groupId><artifactId>sluice-datanode-parent</artifactId><version>0.7.0</version></parent>
  <artifactId>sluice-datanode-pipe</artifactId>
  <name>Sluice datanode pipe</name>
  <description>Connects the sender and the receiver of pipes to regions, and compares both ends for VERIFY PIPE.</description>
  <properties>
    <ut.concurrent>true</ut.concurrent>
    <!-- Starts the simulations first, so that they do not run alone at the end. -->
    <surefire.runOrder>reversealphabetical</surefire.runOrder>
  </properties>
  <dependencies>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-datanode-cluster</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-sync-sender</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-sync-receiver</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-datanode-cluster</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <!-- The contract tests of the ports run against the adapters here. -->
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-sync-sender</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-sync-receiver</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
