<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.akkord</groupId>
    <artifactId>akkord-system-tests</artifactId>
    <version>0.5.0</version>
  </parent>

  <artifactId>akkord-system-tests-servers</artifactId>
  <name>Akkord: system tests with servers</name>
  <description>Tests against PostgreSQL, Kafka, S3 and HDFS. They run in one JVM and share one server of each kind.</description>
</project>
