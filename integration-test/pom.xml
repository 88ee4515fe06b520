<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.sluice</groupId><artifactId>sluice-parent</artifactId><version>0.7.0</version></parent>
  <artifactId>sluice-integration-test</artifactId>
  <name>Sluice integration-test</name>
  <properties>
    <!-- Classes at once: tests of processes wait about half of their time, those in containers more. -->
    <it.forks>3</it.forks>
  </properties>
  <dependencies>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-confignode</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-datanode</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-maintenance</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-common</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-datanode-protocol</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-datanode-query</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <!-- Only for the order of the build: the tests run the distribution and install the packages. -->
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-docker</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
    <!-- Processes on loopback for the tests: see io.sluice.tools.local. -->
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-cluster-tools</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><scope>test</scope></dependency>
    <!-- Without Selenium Manager, which downloads browsers and drivers. The tests use those on the PATH. -->
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-manager</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>com.influxdb</groupId><artifactId>influxdb-client-java</artifactId><scope>test</scope></dependency>
    <!-- The client's classes carry these annotations, without which the compiler warns. -->
    <dependency><groupId>com.google.code.findbugs</groupId><artifactId>jsr305</artifactId><version>3.0.2</version><scope>test</scope></dependency>
    <dependency><groupId>org.eclipse.tahu</groupId><artifactId>tahu-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.eclipse.paho</groupId><artifactId>org.eclipse.paho.client.mqttv3</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><groupId>io.github.git-commit-id</groupId><artifactId>git-commit-id-maven-plugin</artifactId></plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <forkCount>${it.forks}</forkCount>
          <!-- io.sluice.crash and io.sluice.failover are the longest: neither is to run alone when all others have ended. -->
          <runOrder>alphabetical</runOrder>
          <groups>${it.groups}</groups>
          <excludedGroups>${it.excludedGroups}</excludedGroups>
          <systemPropertyVariables>
            <sluice.commit>${git.commit.id.abbrev}</sluice.commit>
            <sluice.kill.each>${kills.each}</sluice.kill.each>
            <sluice.kill.seed>${git.commit.id.abbrev}</sluice.kill.seed>
          </systemPropertyVariables>
          <environmentVariables>
            <!-- For nodes that live for a minute: neither the second compiler nor the launcher's early compilation pays for its work. -->
            <SLUICE_JAVA_OPTS>-XX:TieredStopAtLevel=1 ${short.jvm}</SLUICE_JAVA_OPTS>
            <!-- The nodes of the tests inherit these. A test of the defaults sets them to the empty text. -->
            <SLUICE_ROOT_PASSWORD>root</SLUICE_ROOT_PASSWORD>
            <SLUICE_CLUSTER_SECRET>the-secret-of-the-tests</SLUICE_CLUSTER_SECRET>
            <!-- Its helpers are images from a registry, which need not be in reach; tests end what they started. -->
            <TESTCONTAINERS_RYUK_DISABLED>true</TESTCONTAINERS_RYUK_DISABLED>
            <TESTCONTAINERS_HOST_OVERRIDE>localhost</TESTCONTAINERS_HOST_OVERRIDE>
          </environmentVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>skipped-tests</id>
            <phase>post-integration-test</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <skip>${skipITs}</skip>
              <target>
                <java classname="io.sluice.ci.SkippedTests" classpath="${project.build.testOutputDirectory}" fork="true" failonerror="true" outputproperty="skipped" logError="true">
                  <arg value="${maven.multiModuleProjectDirectory}"/>
                  <arg value="${maven.build.timestamp}"/>
                </java>
                <echo level="info" message="${skipped}"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- With all their seeds, the simulations occupy every core for a quarter of an hour. Beside the process tests, both would time out.
         This dependency only makes the module wait for them, with -Pfull and with -Darea. -->
    <profile>
      <id>full</id>
      <activation><property><name>area</name></property></activation>
      <dependencies>
        <dependency><groupId>io.sluice</groupId><artifactId>sluice-simulations</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <!-- As many states as -Dstates says take their time. -->
    <profile>
      <id>crash</id>
      <build><plugins><plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
        <configuration><systemPropertyVariables>
          <junit.jupiter.execution.timeout.default>24 h</junit.jupiter.execution.timeout.default>
        </systemPropertyVariables></configuration>
      </plugin></plugins></build>
    </profile>
  </profiles>

</project>
