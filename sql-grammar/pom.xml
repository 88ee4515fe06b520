<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.sluice</groupId><artifactId>sluice-parent</artifactId><version>0.7.0</version></parent>
  <artifactId>sluice-sql-grammar</artifactId>
  <name>Sluice sql-grammar</name>
  <dependencies>
    <!-- For TimeRange only. -->
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-common</artifactId></dependency>
    <dependency><groupId>org.antlr</groupId><artifactId>antlr4-runtime</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.antlr</groupId>
        <artifactId>antlr4-maven-plugin</artifactId>
        <configuration><visitor>true</visitor><listener>false</listener><treatWarningsAsErrors>true</treatWarningsAsErrors></configuration>
        <executions><execution><goals><goal>antlr4</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
