<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.concord</groupId>
    <artifactId>concord</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>jcache-tck</artifactId>
  <name>Concord JCache TCK</name>
  <description>The JSR-107 TCK against the embedded server, and against a cluster of three servers.</description>

  <properties>
    <tck.reports>${project.build.directory}/tck-reports</tck.reports>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.concord</groupId>
      <artifactId>concord-jcache-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.concord</groupId>
      <artifactId>concord-embedded</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.concord</groupId>
      <artifactId>concord-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.concord</groupId>
      <artifactId>concord-cli</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- Only for the order of the build. The module installs Open Liberty with the server definition and the WAR. -->
    <dependency>
      <groupId>io.concord</groupId>
      <artifactId>liberty-config</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>javax.cache</groupId>
      <artifactId>cache-tests</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>junit</groupId>
          <artifactId>junit</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>javax.cache</groupId>
      <artifactId>cache-tests</artifactId>
      <classifier>tests</classifier>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>junit</groupId>
          <artifactId>junit</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- The TCK is written for JUnit 4 and Hamcrest. -->
    <dependency>
      <groupId>org.junit.vintage</groupId>
      <artifactId>junit-vintage-engine</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.hamcrest</groupId>
      <artifactId>hamcrest-all</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <!-- Clears the selection by tags, because the tests of the TCK have none. tck.skip decides whether they run on the cluster. -->
        <configuration>
          <groups combine.self="override"/>
          <excludedGroups combine.self="override"/>
          <dependenciesToScan>
            <dependency>javax.cache:cache-tests:jar:tests</dependency>
          </dependenciesToScan>
          <includes>
            <include>**/*Test.java</include>
            <include>**/*Test1.java</include>
          </includes>
          <excludes>
            <exclude>**/annotation/*Test.java</exclude>
          </excludes>
          <systemPropertyVariables>
            <javax.cache.CacheManager>io.concord.jcache.ConcordCacheManager</javax.cache.CacheManager>
            <javax.cache.Cache>io.concord.jcache.api.ConcordCache</javax.cache.Cache>
            <javax.cache.Cache.Entry>javax.cache.Cache$Entry</javax.cache.Cache.Entry>
            <java.net.preferIPv4Stack>true</java.net.preferIPv4Stack>
            <org.jsr107.tck.support.server.address>127.0.0.1</org.jsr107.tck.support.server.address>
          </systemPropertyVariables>
          <!-- The shell that runs the build may have these variables for another cluster. -->
          <excludedEnvironmentVariables>
            <excludedEnvironmentVariable>CONCORD_ENDPOINTS</excludedEnvironmentVariable>
            <excludedEnvironmentVariable>CONCORD_TOKEN</excludedEnvironmentVariable>
          </excludedEnvironmentVariables>
        </configuration>
        <!-- After each run, another execution checks how many tests ran, because the TCK also succeeds if it finds no tests. -->
        <executions>
          <execution>
            <id>embedded</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <systemPropertyVariables>
                <tck.store>embedded</tck.store>
              </systemPropertyVariables>
              <reportsDirectory>${tck.reports}/embedded</reportsDirectory>
            </configuration>
          </execution>
          <execution>
            <id>count-embedded</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <dependenciesToScan combine.self="override"/>
              <includes>
                <include>**/TckReportIT.java</include>
              </includes>
              <systemPropertyVariables>
                <tck.reports>${tck.reports}/embedded</tck.reports>
              </systemPropertyVariables>
            </configuration>
          </execution>
          <execution>
            <id>cluster</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <skipITs>${tck.skip}</skipITs>
              <systemPropertyVariables>
                <tck.store>cluster</tck.store>
                <liberty.home>${liberty.install}/wlp</liberty.home>
              </systemPropertyVariables>
              <reportsDirectory>${tck.reports}/cluster</reportsDirectory>
            </configuration>
          </execution>
          <execution>
            <id>count-cluster</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <skipITs>${tck.skip}</skipITs>
              <dependenciesToScan combine.self="override"/>
              <includes>
                <include>**/TckReportIT.java</include>
              </includes>
              <systemPropertyVariables>
                <tck.reports>${tck.reports}/cluster</tck.reports>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
