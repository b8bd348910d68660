<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.concord</groupId>
    <artifactId>concord</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>concord-server-war</artifactId>
  <packaging>war</packaging>
  <name>Concord server</name>
  <description>One node of the cluster, as a web application for Open Liberty.</description>

  <properties>
    <!-- Several processes, because the clusters in these tests mostly wait. -->
    <forkCount>4</forkCount>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.concord</groupId>
      <artifactId>concord-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.concord</groupId>
      <artifactId>concord-core</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.concord</groupId>
      <artifactId>concord-raft</artifactId>
    </dependency>
    <dependency>
      <groupId>io.concord</groupId>
      <artifactId>concord-raft</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.concord</groupId>
      <artifactId>concord-console</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.jgroups</groupId>
      <artifactId>jgroups-raft</artifactId>
    </dependency>
    <!-- Token buckets for the rate limits. The library has no further dependencies. -->
    <dependency>
      <groupId>com.bucket4j</groupId>
      <artifactId>bucket4j_jdk17-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.nimbusds</groupId>
      <artifactId>nimbus-jose-jwt</artifactId>
    </dependency>
    <!-- Converts the OpenAPI document to JSON, and reads stored files for clients of Config Server. -->
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <version>${snakeyaml.version}</version>
    </dependency>
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-web-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.eclipse.microprofile</groupId>
      <artifactId>microprofile</artifactId>
      <type>pom</type>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.eclipse.microprofile.metrics</groupId>
      <artifactId>microprofile-metrics-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- Avoids javac warnings: the MicroProfile classes use these annotations. -->
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>org.osgi.annotation.versioning</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.smallrye.config</groupId>
      <artifactId>smallrye-config</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- JSON for tests. On a server, Open Liberty provides it. -->
    <dependency>
      <groupId>org.eclipse.parsson</groupId>
      <artifactId>parsson</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- DNS messages, for the DNS server of the tests. -->
    <dependency>
      <groupId>dnsjava</groupId>
      <artifactId>dnsjava</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>concord-server</finalName>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
      </resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <includes>
          <include>LICENSE</include>
        </includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <plugins>
      <!-- The DNS server of the tests, for the module it-tests. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <!-- Creates the jar even if tests are skipped, because other modules depend on it. -->
              <skip>false</skip>
              <includes>
                <include>io/concord/server/raft/NameServer.class</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The page of the OpenAPI document needs two files of Swagger UI. pom.properties names it in the list of components. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>swagger-ui</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.webjars</groupId>
                  <artifactId>swagger-ui</artifactId>
                  <version>${swagger-ui.version}</version>
                  <includes>**/swagger-ui-bundle.js*,**/swagger-ui.css,**/pom.properties</includes>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/swagger-ui</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-war-plugin</artifactId>
        <configuration>
          <failOnMissingWebXml>false</failOnMissingWebXml>
          <webResources>
            <resource>
              <directory>${maven.multiModuleProjectDirectory}</directory>
              <includes>
                <include>LICENSE</include>
              </includes>
              <targetPath>META-INF</targetPath>
            </resource>
            <resource>
              <directory>${project.build.directory}/swagger-ui/META-INF/resources/webjars/swagger-ui/${swagger-ui.version}</directory>
              <targetPath>WEB-INF/openapi-page</targetPath>
            </resource>
            <resource>
              <directory>${project.build.directory}/swagger-ui/META-INF/maven</directory>
              <targetPath>META-INF/maven</targetPath>
            </resource>
          </webResources>
          <!-- Removes classes from the WAR that no longer exist in the sources. -->
          <outdatedCheckPath>/</outdatedCheckPath>
          <!-- Also creates a jar with the classes, for Open Liberty's directory 'gate', the benchmarks and tests. -->
          <attachClasses>true</attachClasses>
          <!--
            No fixed time for the entries. Open Liberty caches the jars of a WAR by name and time, so after an upgrade it would run
            those of the earlier release.
          -->
          <outputTimestamp>-</outputTimestamp>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
