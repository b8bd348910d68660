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
  <artifactId>concord-spring-integration-6</artifactId>
  <name>Concord for Spring Integration 6</name>
  <description>The one interface of Spring Integration 7 that Concord's lock registry needs on version 6.</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>
</project>
