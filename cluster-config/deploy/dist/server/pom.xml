<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.akkord</groupId>
    <artifactId>akkord-dist-parent</artifactId>
    <version>0.5.0</version>
  </parent>

  <artifactId>akkord-dist-server</artifactId>
  <packaging>pom</packaging>
  <name>Akkord: server distribution</name>
  <description>An archive of the launcher without samples, benchmarks, chaos tools and their PostgreSQL server.</description>

  <properties>
    <dist.name>akkord-server-${project.version}-${native.classifier}</dist.name>
    <dist.firstJar>akkord-launcher</dist.firstJar>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-launcher</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <configuration>
          <acceptPomPackaging>true</acceptPomPackaging>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <configuration>
          <formats>
            <format>${dist.format}</format>
          </formats>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
