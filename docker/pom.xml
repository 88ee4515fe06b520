<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.sluice</groupId><artifactId>sluice-parent</artifactId><version>0.7.0</version></parent>
  <artifactId>sluice-docker</artifactId>
  <packaging>pom</packaging>
  <name>Sluice docker</name>
  <description>Lays out target/dist: what the launcher runs in a checkout and what the image holds.</description>
  <!-- These packages contain only libraries. If one of them changes, raise the last number. release.sh checks that. -->
  <properties>
    <libraries.package.version>2</libraries.package.version>
    <cloud.package.version>${aws.version}-1</cloud.package.version>
    <opcua.package.version>${milo.version}-1</opcua.package.version>
  </properties>
  <dependencies>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-confignode</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-datanode</artifactId></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-maintenance</artifactId></dependency>
    <!-- Only for the order of the build: their libraries are laid out apart. -->
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-backup-s3</artifactId><version>${project.version}</version><scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-datanode-opcua</artifactId><version>${project.version}</version><scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.sluice</groupId><artifactId>sluice-cluster-tools</artifactId><scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
  </dependencies>
  <build>
    <plugins>
      <!-- The files of an earlier build must not stay when a version changes. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>earlier-release</id>
            <phase>${release.phase}</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets><fileset><directory>${project.build.directory}</directory><includes><include>dist/**</include><include>checksums/**</include><include>archive/**</include><include>**/sluice*.tar.gz*</include><include>**/*.deb</include></includes><excludes><exclude>dist/lib/.built</exclude></excludes></fileset></filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>server-libraries</id>
            <phase>${release.phase}</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/dist/lib/server</outputDirectory>
            </configuration>
          </execution>
          <!-- The standard texts of the licenses that NOTICE names. Many jars do not contain theirs. -->
          <execution>
            <id>license-texts</id>
            <phase>${release.phase}</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <artifactItems><artifactItem><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-core-java</artifactId><version>13.5.0</version></artifactItem></artifactItems>
              <includes>licenses/0BSD.txt,licenses/Apache-2.0.txt,licenses/BSD-2-Clause.txt,licenses/BSD-3-Clause.txt,licenses/EPL-2.0.txt,licenses/MIT.txt,licenses/MIT-0.txt</includes>
              <outputDirectory>${project.build.directory}/dist</outputDirectory>
              <overWriteReleases>true</overWriteReleases>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>layout</id>
            <phase>${release.phase}</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/dist</outputDirectory>
              <overwrite>true</overwrite>
              <resources>
                <resource><directory>${project.basedir}/../cluster-tools/target/lib</directory><targetPath>lib/cli</targetPath></resource>
                <resource><directory>${project.basedir}/../backup-s3/target/lib</directory><targetPath>lib/cloud</targetPath></resource>
                <resource><directory>${project.basedir}/../datanode/opcua/target/lib</directory><targetPath>lib/opcua</targetPath></resource>
                <resource><directory>${project.basedir}/../conf</directory><targetPath>conf</targetPath></resource>
                <resource><directory>${project.basedir}/..</directory><includes><include>sluice</include><include>LICENSE</include><include>NOTICE</include><include>README.md</include><include>CHANGELOG.md</include><include>CONTRIBUTING.md</include><include>SECURITY.md</include></includes></resource>
                <resource><directory>${project.basedir}/../target</directory><includes><include>sbom.cdx.json</include></includes></resource>
                <resource><directory>${project.basedir}/../docs</directory><targetPath>docs</targetPath></resource>
                <resource><directory>${project.basedir}/../monitoring</directory><targetPath>monitoring</targetPath></resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- What is handed on: target/sluice-VERSION.tar.gz and its checksum. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>release</id>
            <phase>${release.phase}</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <property name="release" value="sluice-${project.version}"/>
                <property name="archive" value="${project.build.directory}/${release}.tar.gz"/>
                <loadproperties srcFile="${project.basedir}/../datanode/engine/target/classes/io/sluice/datanode/version.properties" prefix="about."/>
                <echo file="${project.build.directory}/dist/VERSION" message="${about.version} (${about.build})${line.separator}"/>
                <!-- JLine and ANTLR 4.9 name only "The BSD License". Their texts have three clauses. -->
                <replace file="${project.build.directory}/dist/sbom.cdx.json" token="BSD-4-Clause" value="BSD-3-Clause"/>
                <!-- The client tools reach the jars that they share with the server through the manifest of one jar. A jar stores local times. -->
                <property name="cli" location="${project.build.directory}/dist/lib/cli"/>
                <fileset id="shared" dir="${cli}/../server"><present targetdir="${cli}"/></fileset>
                <manifestclasspath property="shared.path" jarfile="${cli}/sluice-shared.jar">
                  <classpath><fileset refid="shared"/></classpath>
                </manifestclasspath>
                <delete><fileset dir="${cli}"><present targetdir="${cli}/../server"/></fileset></delete>
                <jar destfile="${cli}/sluice-shared.jar" modificationtime="01/01/2026 12:00 PM">
                  <manifest><attribute name="Class-Path" value="${shared.path}"/><attribute name="Created-By" value="Sluice"/></manifest>
                </jar>
                <!-- Only a copy gets a fixed time, because Java recognizes an outdated class archive by the times of its jars. -->
                <property name="copy" location="${project.build.directory}/archive"/>
                <copy todir="${copy}"><fileset dir="${project.build.directory}/dist" excludes="lib/.built"/></copy>
                <touch datetime="${project.build.outputTimestamp}" pattern="yyyy-MM-dd'T'HH:mm:ssX"><fileset dir="${copy}"/></touch>
                <tar destfile="${archive}" compression="gzip" longfile="posix">
                  <tarfileset dir="${copy}" prefix="${release}" excludes="sluice"/>
                  <tarfileset dir="${copy}" prefix="${release}" includes="sluice" filemode="755"/>
                </tar>
                <delete dir="${copy}"/>
                <checksum file="${archive}" algorithm="SHA-256" fileext=".sha256" pattern="{0}  {1}" forceoverwrite="true"/>
                <!-- The files with which a node of the Debian package runs: see debian/activate. -->
                <checksum algorithm="SHA-256" todir="${project.build.directory}/checksums" pattern="{0}  {3}">
                  <fileset dir="${project.build.directory}/dist" includes="sluice,VERSION,conf/*.properties,conf/logback.xml,lib/*/*.jar"/>
                </checksum>
                <concat destfile="${project.build.directory}/SHA256SUMS">
                  <sort><fileset dir="${project.build.directory}/checksums"/></sort>
                  <filterchain><replacestring from="target/dist/" to=""/></filterchain>
                </concat>
                <copy file="${project.basedir}/debian/sluice@.service" tofile="${project.build.directory}/sluice.service" overwrite="true">
                  <filterchain><replacestring from="%i" to="standalone"/></filterchain>
                </copy>
              </target>
            </configuration>
          </execution>
          <!-- The processes that the tests start, hundreds of them, take half the work with it. Any failure only costs that. -->
          <execution>
            <id>class-archive</id>
            <phase>${class-archive.phase}</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <skip>${skipITs}</skip>
              <target>
                <exec executable="${project.basedir}/../sluice" failonerror="false" failifexecutionfails="false">
                  <arg value="archive"/>
                  <env key="SLUICE_LIBRARIES" value="${project.build.directory}/dist/lib"/>
                  <env key="JAVA_HOME" value="${java.home}"/>
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The Debian packages. They are not compressed, because they consist mostly of jars. -->
      <plugin>
        <groupId>org.vafer</groupId><artifactId>jdeb</artifactId><version>1.15</version>
        <configuration>
          <skipPOMs>false</skipPOMs>
          <attach>false</attach>
          <compression>none</compression>
        </configuration>
        <executions>
          <execution>
            <id>debian-package</id>
            <phase>${release.phase}</phase>
            <goals><goal>jdeb</goal></goals>
            <configuration>
              <deb>${project.build.directory}/sluice_${project.version}_all.deb</deb>
              <controlDir>${project.basedir}/debian/control</controlDir>
              <dataSet>
                <data>
                  <type>directory</type><src>${project.build.directory}/dist</src>
                  <includes>VERSION,conf/*.properties,conf/logback.xml,lib/*/sluice-*.jar</includes>
                  <mapper><type>perm</type><prefix>/usr/lib/sluice/installed</prefix></mapper>
                </data>
                <data>
                  <type>file</type><src>${project.build.directory}/SHA256SUMS</src>
                  <mapper><type>perm</type><prefix>/usr/lib/sluice/installed</prefix></mapper>
                </data>
                <data>
                  <type>file</type><src>${project.build.directory}/dist/sluice</src>
                  <mapper><type>perm</type><prefix>/usr/lib/sluice/installed</prefix><filemode>755</filemode></mapper>
                </data>
                <data>
                  <type>file</type><src>${project.basedir}/debian/run-current</src><dst>sluice</dst>
                  <mapper><type>perm</type><prefix>/usr/lib/sluice</prefix><filemode>755</filemode></mapper>
                </data>
                <data>
                  <type>file</type><src>${project.basedir}/debian/activate</src>
                  <mapper><type>perm</type><prefix>/usr/lib/sluice</prefix><filemode>755</filemode></mapper>
                </data>
                <data>
                  <type>file</type><src>${project.basedir}/debian/sluice</src>
                  <mapper><type>perm</type><prefix>/usr/bin</prefix><filemode>755</filemode></mapper>
                </data>
                <data>
                  <type>directory</type><src>${project.build.directory}/dist/conf</src>
                  <includes>*.properties,logback.xml</includes>
                  <conffile>true</conffile>
                  <mapper><type>perm</type><prefix>/etc/sluice</prefix></mapper>
                </data>
                <data>
                  <type>files</type><dst>/lib/systemd/system</dst>
                  <paths><path>${project.build.directory}/sluice.service</path><path>${project.basedir}/debian/sluice@.service</path><path>${project.basedir}/debian/sluice-activate.service</path><path>${project.basedir}/debian/sluice-activate.timer</path></paths>
                </data>
                <data>
                  <type>file</type><src>${project.basedir}/debian/refresh-sluice.conf</src>
                  <mapper><type>perm</type><prefix>/lib/systemd/system/apt-daily-upgrade.service.d</prefix></mapper>
                </data>
                <data>
                  <type>link</type><symlink>true</symlink>
                  <linkName>/lib/systemd/system/timers.target.wants/sluice-activate.timer</linkName><linkTarget>../sluice-activate.timer</linkTarget>
                </data>
                <data>
                  <type>directory</type><src>${project.build.directory}/dist</src>
                  <includes>*.md,LICENSE,NOTICE,sbom.cdx.json,docs/**,licenses/**,monitoring/**</includes>
                  <mapper><type>perm</type><prefix>/usr/share/doc/sluice</prefix></mapper>
                </data>
              </dataSet>
            </configuration>
          </execution>
          <execution>
            <id>debian-libraries-package</id>
            <phase>${release.phase}</phase>
            <goals><goal>jdeb</goal></goals>
            <configuration>
              <deb>${project.build.directory}/sluice-libraries_${libraries.package.version}_all.deb</deb>
              <controlDir>${project.basedir}/debian/libraries-control</controlDir>
              <dataSet>
                <data>
                  <type>directory</type><src>${project.build.directory}/dist</src>
                  <includes>lib/server/*.jar,lib/cli/*.jar</includes><excludes>**/sluice-*.jar</excludes>
                  <mapper><type>perm</type><prefix>/usr/lib/sluice/installed</prefix></mapper>
                </data>
              </dataSet>
            </configuration>
          </execution>
          <execution>
            <id>debian-cloud-package</id>
            <phase>${release.phase}</phase>
            <goals><goal>jdeb</goal></goals>
            <configuration>
              <deb>${project.build.directory}/cloud/sluice-cloud_${cloud.package.version}_all.deb</deb>
              <controlDir>${project.basedir}/debian/cloud-control</controlDir>
              <dataSet>
                <data>
                  <type>directory</type><src>${project.build.directory}/dist</src>
                  <includes>lib/cloud/*.jar</includes><excludes>**/sluice-*.jar</excludes>
                  <mapper><type>perm</type><prefix>/usr/lib/sluice</prefix></mapper>
                </data>
              </dataSet>
            </configuration>
          </execution>
          <execution>
            <id>debian-opcua-package</id>
            <phase>${release.phase}</phase>
            <goals><goal>jdeb</goal></goals>
            <configuration>
              <deb>${project.build.directory}/opcua/sluice-opcua_${opcua.package.version}_all.deb</deb>
              <controlDir>${project.basedir}/debian/opcua-control</controlDir>
              <dataSet>
                <data>
                  <type>directory</type><src>${project.build.directory}/dist</src>
                  <includes>lib/opcua/*.jar</includes><excludes>**/sluice-*.jar</excludes>
                  <mapper><type>perm</type><prefix>/usr/lib/sluice</prefix></mapper>
                </data>
              </dataSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
