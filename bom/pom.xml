<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- Without a parent: whoever imports this page gets what stands in it, and nothing of how Akkord is built and tested. -->
  <groupId>io.akkord</groupId>
  <artifactId>akkord-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Akkord: versions</name>
  <description>The versions of Akkord's artifacts, and of the families of libraries that it needs each in one version.</description>
  <inceptionYear>2026</inceptionYear>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <dependencyManagement>
    <dependencies>
      <!-- Before the Akka BOM, whose Jackson 2.13 has no limit on nesting. -->
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>2.19.2</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.typesafe.akka</groupId>
        <artifactId>akka-bom_2.13</artifactId>
        <version>2.8.5</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.scala-lang</groupId>
        <artifactId>scala-library</artifactId>
        <version>2.13.18</version>
      </dependency>
      <dependency>
        <groupId>io.akkord</groupId>
        <artifactId>akkord-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.akkord</groupId>
        <artifactId>akkord-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.akkord</groupId>
        <artifactId>akkord-execution</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.akkord</groupId>
        <artifactId>akkord-simulation</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.akkord</groupId>
        <artifactId>akkord-persistence</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.akkord</groupId>
        <artifactId>akkord-array</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.akkord</groupId>
        <artifactId>akkord-image</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.akkord</groupId>
        <artifactId>akkord-actors</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.akkord</groupId>
        <artifactId>akkord-node</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.akkord</groupId>
        <artifactId>akkord-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.akkord</groupId>
        <artifactId>akkord-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.akkord</groupId>
        <artifactId>akkord-cluster-config</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <!-- So that "mvn spotless:apply" in the root finds it here, too. -->
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>2.44.5</version>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
