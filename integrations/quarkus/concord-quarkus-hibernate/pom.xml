<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.concord</groupId>
    <artifactId>quarkus</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>concord-quarkus-hibernate</artifactId>
  <name>Concord for Hibernate in Quarkus</name>
  <description>The second-level cache. Quarkus adds it to an application with concord-quarkus and Hibernate ORM.</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.concord</groupId>
      <artifactId>concord-quarkus</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-hibernate-orm</artifactId>
    </dependency>
    <!-- Quarkus chooses the version of Hibernate itself. -->
    <dependency>
      <groupId>org.hibernate.orm</groupId>
      <artifactId>hibernate-jcache</artifactId>
      <version>${quarkus.hibernate-jcache.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>io.quarkus</groupId>
        <artifactId>quarkus-extension-maven-plugin</artifactId>
        <configuration>
          <dependencyCondition>
            <artifact>io.quarkus:quarkus-hibernate-orm</artifact>
            <!-- Hibernate Reactive has the first extension without this one, and its build would fail with it. -->
            <artifact>io.quarkus:quarkus-agroal</artifact>
          </dependencyCondition>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
