<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>program</artifactId>
  <version>1.0</version>
  <dependencies>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord</artifactId>
      <version>0.5.0</version>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-table</artifactId>
      <version>0.5.0</version>
    </dependency>
  </dependencies>
</project>
