<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.akkord</groupId>
    <artifactId>akkord-parent</artifactId>
    <version>0.5.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>akkord-console</artifactId>
  <name>Akkord: console</name>
  <description>Adds akkord console, report, trace and top, which show graphs as they run and as they were.</description>

  <dependencies>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-http</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-simulate</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-logging</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
