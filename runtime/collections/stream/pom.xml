<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.akkord</groupId>
    <artifactId>akkord-runtime</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>akkord-stream</artifactId>
  <name>Akkord: streams</name>
  <description>Records that never end, as a series of graphs; builds them through the API only.</description>

  <dependencies>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-bag</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-formats</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-table</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-storage-testkit</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>org.apache.opendal</groupId>
          <artifactId>opendal</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-execution</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-streams-test-utils</artifactId>
      <version>${kafka.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
