<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.akkord</groupId>
    <artifactId>akkord-system-tests</artifactId>
    <version>0.5.0</version>
  </parent>

  <artifactId>akkord-system-tests-clusters</artifactId>
  <name>Akkord: system tests with clusters</name>
  <description>Tests whose nodes and programs are processes, which are killed, frozen and cut off.</description>

  <properties>
    <!-- These tests mostly wait, for leases and for faults. -->
    <forkCount>2</forkCount>
  </properties>
</project>
