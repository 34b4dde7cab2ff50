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

  <artifactId>akkord-examples</artifactId>
  <name>Akkord: examples</name>
  <description>Programs to begin with, one a package, and what their commands share.</description>

  <properties>
    <!-- No other module is built at the same time, so a second JVM uses the second core. -->
    <forkCount>2</forkCount>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-cluster-config</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-serialization-jackson_${scala.binary.version}</artifactId>
      <!-- Akkord compresses no payload, and Kafka's client brings the maintained fork of this library. -->
      <exclusions>
        <exclusion>
          <groupId>org.lz4</groupId>
          <artifactId>lz4-java</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Samples start clusters of processes. -->
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-testkit</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-console</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-simulation</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-array</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-image</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-bag</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.avro</groupId>
      <artifactId>avro</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-table</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-table-delta</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-stream</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-stream-kafka</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-stream-mqtt</artifactId>
    </dependency>
    <!-- For its broker of Kafka. -->
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-storage-testkit</artifactId>
      <exclusions>
        <exclusion>
          <groupId>org.apache.opendal</groupId>
          <artifactId>opendal</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-learn</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-learn-network</artifactId>
    </dependency>
    <dependency>
      <groupId>io.trino.tpch</groupId>
      <artifactId>tpch</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-logging</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- For the annotations of the Spring service; an application brings Spring Boot in its own version. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-autoconfigure</artifactId>
      <version>${spring-boot-3.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
