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

  <!-- Akkord's modules are optional, because each part is loaded only by the module whose data it reads. -->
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
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-journal-leveldb</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-journal-postgres</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-learn-network</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>de.bwaldvogel</groupId>
      <artifactId>liblinear</artifactId>
    </dependency>
    <!-- Tests of old journals are here, because every module that depends on this one is built after all collections. -->
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-journal-maintenance</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The golden files are tested with the version that akkord-journal gives programs. -->
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-cbor</artifactId>
      <version>${portable-cbor.version}</version>
      <optional>true</optional>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The tests use fixtures of other modules. They are compiled again here, because a quick build makes no test jars. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>fixtures</id>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>../collections/learn/src/test/java</source>
                <source>../collections/stream/src/test/java</source>
                <source>../../persistence/maintenance/src/test/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <testIncludes>
            <testInclude>io/akkord/legacy/**/*.java</testInclude>
            <testInclude>io/akkord/persistence/leveldb/LevelDbMigrationTest.java</testInclude>
            <testInclude>io/akkord/persistence/manage/PreviousVersionTest.java</testInclude>
            <testInclude>io/akkord/persistence/*/*Golden*Test.java</testInclude>
            <testInclude>io/akkord/stream/ConversionTest.java</testInclude>
            <testInclude>io/akkord/stream/DirectRoundsTest.java</testInclude>
          </testIncludes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <includes>
            <include>io/akkord/legacy/**/*Test.*</include>
            <include>io/akkord/persistence/leveldb/LevelDbMigrationTest.*</include>
            <include>io/akkord/persistence/manage/PreviousVersionTest.*</include>
            <include>io/akkord/persistence/*/*Golden*Test.*</include>
            <include>io/akkord/stream/ConversionTest.*</include>
            <include>io/akkord/stream/DirectRoundsTest.*</include>
          </includes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
