<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.concord</groupId>
    <artifactId>concord</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>concord-spring-integration</artifactId>
  <name>Concord for Spring Integration</name>
  <description>A lock registry and leader events for Spring Integration.</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.concord</groupId>
      <artifactId>concord-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.integration</groupId>
      <artifactId>spring-integration-core</artifactId>
      <version>${spring-integration.version}</version>
    </dependency>
    <!-- After Spring Integration, so that version 7 uses its own classes. -->
    <dependency>
      <groupId>io.concord</groupId>
      <artifactId>concord-spring-integration-6</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.concord</groupId>
      <artifactId>concord-embedded</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>spring-boot-3</id>
            <phase>test</phase>
            <configuration>
              <additionalClasspathDependencies>
                <dependency>
                  <groupId>org.springframework.integration</groupId>
                  <artifactId>spring-integration-core</artifactId>
                  <version>${spring-integration-6.version}</version>
                </dependency>
              </additionalClasspathDependencies>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>io.concord.spring.integration</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
        <executions>
          <!-- The contract tests, which it-tests runs on a real cluster. -->
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <!-- Creates the jar even if tests are skipped, because other modules depend on it. -->
            <configuration>
              <skip>${contract-tests.skip}</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
