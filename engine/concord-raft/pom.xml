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

  <artifactId>concord-raft</artifactId>
  <name>Concord consensus and storage</name>
  <description>Raft consensus and durable storage, without a network.</description>

  <dependencies>
    <dependency>
      <groupId>io.concord</groupId>
      <artifactId>concord-core</artifactId>
    </dependency>
    <!-- For its interface StateMachine. -->
    <dependency>
      <groupId>org.jgroups</groupId>
      <artifactId>jgroups-raft</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The simulated disk, for tests of the server. -->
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
                <include>io/concord/raft/storage/Fake*</include>
                <include>io/concord/raft/storage/DiskFaults*</include>
                <include>io/concord/raft/storage/FittingChecksums*</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
