<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.akkord</groupId>
    <artifactId>akkord-parent</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>akkord-legacy</artifactId>
  <name>Akkord: old data</name>
  <description>Opens the data of earlier releases. The other modules find it as a service.</description>

  <!-- All are optional, because each part is loaded only by the module whose data it reads. -->
  <dependencies>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-execution</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-image</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-learn</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-stream</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-table</artifactId>
      <optional>true</optional>
    </dependency>
  </dependencies>
</project>
