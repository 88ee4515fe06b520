<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.sluice</groupId><artifactId>sluice-datanode-parent</artifactId><version>0.7.0</version></parent>
  <artifactId>sluice-datanode-query</artifactId>
  <name>Sluice datanode query</name>
  <description>Plans and runs SELECT: expressions, functions, aggregates and operators.</description>
  <dependencies>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-datanode-cluster</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-datanode-cluster</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-sql-grammar</artifactId></dependency>
    <dependency><groupId>org.apache.iotdb</groupId><artifactId>udf-api</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <!-- Fakes and fixtures for the tests of the modules above. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions><execution><id>test-support</id><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
