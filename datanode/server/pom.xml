<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.sluice</groupId><artifactId>sluice-datanode-parent</artifactId><version>0.7.0</version></parent>
  <artifactId>sluice-datanode</artifactId>
  <name>Sluice datanode server</name>
  <description>Assembles a DataNode from the other modules and publishes its metrics.</description>
  <dependencies>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-datanode-protocol</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-datanode-cluster</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
