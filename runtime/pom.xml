<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.akkord</groupId>
    <artifactId>akkord-parent</artifactId>
    <version>0.5.0</version>
  </parent>

  <artifactId>akkord-runtime</artifactId>
  <packaging>pom</packaging>
  <name>Akkord: runtime</name>
  <description>What a graph means, how it is decided and how one task runs. No Akka in here.</description>

  <modules>
    <module>api</module>
    <module>core</module>
    <module>execution</module>
    <module>io/storage</module>
    <module>io/storage-hadoop</module>
    <module>io/formats</module>
    <module>connectors/database</module>
    <module>collections/array</module>
    <module>collections/image</module>
    <module>collections/bag</module>
    <module>collections/table</module>
    <!-- These wait for tables and start in this order. The longest come first, so that none is left to run alone. -->
    <module>collections/learn</module>
    <module>collections/stream</module>
    <module>collections/network</module>
    <module>connectors/delta</module>
    <module>connectors/iceberg</module>
    <module>connectors/kafka</module>
    <module>connectors/mqtt</module>
  </modules>

  <profiles>
    <profile>
      <id>runtime-checks</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>no-akka</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <bannedDependencies>
                      <message>No Akka in runtime/: what a graph means must run, and be tested, without it.</message>
                      <excludes>
                        <exclude>com.typesafe.akka</exclude>
                      </excludes>
                    </bannedDependencies>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
