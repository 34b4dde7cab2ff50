<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.akkord</groupId>
    <artifactId>akkord-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>akkord-persistence</artifactId>
  <name>Akkord: persistence</name>
  <description>Journal schema, event and snapshot adapters, checkpoint store, replay and time travel.</description>

  <properties>
    <!-- akkord-client has a size limit, and the names of local variables are a tenth of these classes. -->
    <maven.compiler.debuglevel>lines,source</maven.compiler.debuglevel>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-storage</artifactId>
    </dependency>
    <!-- Before Akka, whose older one would reach programs that have Akkord as a library. -->
    <dependency>
      <groupId>org.scala-lang</groupId>
      <artifactId>scala-library</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-persistence-typed_${scala.binary.version}</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-persistence-query_${scala.binary.version}</artifactId>
    </dependency>
    <!-- Before leveldb: it carries older copies of some of its classes, and the class path order decides. -->
    <dependency>
      <groupId>org.fusesource.leveldbjni</groupId>
      <artifactId>leveldbjni-all</artifactId>
    </dependency>
    <dependency>
      <groupId>org.iq80.leveldb</groupId>
      <artifactId>leveldb</artifactId>
    </dependency>
    <!-- Also looked for by the one before: the native LevelDB compresses what it writes. -->
    <dependency>
      <groupId>org.iq80.snappy</groupId>
      <artifactId>snappy</artifactId>
    </dependency>
    <dependency>
      <groupId>com.lightbend.akka</groupId>
      <artifactId>akka-persistence-jdbc_${scala.binary.version}</artifactId>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-cbor</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-actor-testkit-typed_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-persistence-testkit_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.scalatest</groupId>
      <artifactId>scalatest_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>co.helmethair</groupId>
      <artifactId>scalatest-junit-runner</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- For akkord-client, without what only nodes run. Made before the tests: UserProjectsTest checks that it lacks nothing. -->
          <execution>
            <id>client</id>
            <phase>process-classes</phase>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classifier>client</classifier>
              <excludes>
                <exclude>io/akkord/persistence/audit/**</exclude>
                <exclude>io/akkord/persistence/catalogue/**</exclude>
                <exclude>%regex[io/akkord/persistence/checkpoint/(?!StoreMarker).*]</exclude>
                <exclude>io/akkord/persistence/ledger/**</exclude>
                <exclude>io/akkord/persistence/leveldb/**</exclude>
                <exclude>io/akkord/persistence/manage/**</exclude>
                <exclude>io/akkord/persistence/replay/**</exclude>
                <exclude>io/akkord/persistence/verify/**</exclude>
                <exclude>io/akkord/persistence/schema/*V1*</exclude>
                <exclude>io/akkord/persistence/schema/Graph*</exclude>
                <exclude>io/akkord/persistence/schema/Catalogue*</exclude>
                <exclude>io/akkord/persistence/postgres/Chained*</exclude>
                <exclude>io/akkord/persistence/postgres/FoundingLock*</exclude>
                <exclude>io/akkord/persistence/postgres/*Journal*</exclude>
                <exclude>io/akkord/persistence/postgres/PostgresS*</exclude>
                <exclude>io/akkord/persistence/schema/Coordination*</exclude>
                <exclude>io/akkord/persistence/schema/Columns*</exclude>
                <exclude>io/akkord/persistence/schema/PackedArrays*</exclude>
                <exclude>io/akkord/persistence/schema/SchemaTable*</exclude>
                <exclude>io/akkord/persistence/index/**</exclude>
                <exclude>io/akkord/persistence/postgres/*Index*</exclude>
                <exclude>%regex[io/akkord/persistence/chain/HighWaterMark[A-Z].*]</exclude>
                <exclude>io/akkord/persistence/chain/Chained*</exclude>
                <exclude>io/akkord/persistence/chain/KnownEnds*</exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
