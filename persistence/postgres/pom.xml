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

  <artifactId>akkord-journal-postgres</artifactId>
  <name>Akkord: journal in PostgreSQL</name>
  <description>Stores the journal, leases, results and the outbox in PostgreSQL.</description>

  <dependencies>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-journal</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-database</artifactId>
    </dependency>
    <dependency>
      <groupId>com.zaxxer</groupId>
      <artifactId>HikariCP</artifactId>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
    </dependency>
  </dependencies>
</project>
