<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.sluice</groupId><artifactId>sluice-datanode-parent</artifactId><version>0.7.0</version></parent>
  <artifactId>sluice-datanode-engine</artifactId>
  <name>Sluice datanode engine</name>
  <description>Sessions, statements, writes and privileges, independent of any client protocol.</description>
  <properties><ut.forks>2</ut.forks><ut.concurrent>true</ut.concurrent></properties>
  <dependencies>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-datanode-query</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-datanode-pipe</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-datanode-cluster</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-datanode-query</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <!-- SHOW VERSION prints the project's version. -->
      <resource><directory>src/main/resources</directory><filtering>true</filtering><includes><include>io/sluice/datanode/version.properties</include></includes></resource>
      <resource><directory>src/main/resources</directory><filtering>false</filtering><excludes><exclude>io/sluice/datanode/version.properties</exclude></excludes></resource>
    </resources>
    <plugins>
      <plugin><groupId>io.github.git-commit-id</groupId><artifactId>git-commit-id-maven-plugin</artifactId></plugin>
      <!-- Fakes and fixtures for the tests of the modules above. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions><execution><id>test-support</id><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
