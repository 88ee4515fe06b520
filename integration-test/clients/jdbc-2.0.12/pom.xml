<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.sluice.clients</groupId><artifactId>sluice-clients</artifactId><version>0.1.0</version></parent>
  <artifactId>client-jdbc-2.0.12</artifactId>
  <packaging>pom</packaging>
  <name>Sluice client jdbc 2.0.12</name>
  <dependencies>
    <dependency><groupId>org.apache.iotdb</groupId><artifactId>iotdb-jdbc</artifactId><version>2.0.12</version></dependency>
  </dependencies>
</project>
