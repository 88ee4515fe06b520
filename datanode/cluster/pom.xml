<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.sluice</groupId><artifactId>sluice-datanode-parent</artifactId><version>0.7.0</version></parent>
  <artifactId>sluice-datanode-cluster</artifactId>
  <name>Sluice datanode cluster</name>
  <description>A DataNode's view of its cluster: membership, the catalog, calls between nodes, and routing to the leader of a region.</description>
  <dependencies>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-datanode-replication</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-datanode-replication</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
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
