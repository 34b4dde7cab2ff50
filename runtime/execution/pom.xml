<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.akkord</groupId>
    <artifactId>akkord-runtime</artifactId>
    <version>0.4.0-SNAPSHOT</version>
  </parent>

  <artifactId>akkord-execution</artifactId>
  <name>Akkord: execution</name>
  <description>The effects on one worker: operations, executor, result store, spill, codecs.</description>

  <properties>
    <!-- akkord-client has a size limit, and the names of local variables are a tenth of these classes. -->
    <maven.compiler.debuglevel>lines,source</maven.compiler.debuglevel>
    <parameter.names>false</parameter.names>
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
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-cbor</artifactId>
      <version>${portable-cbor.version}</version>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.module</groupId>
      <artifactId>jackson-module-parameter-names</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.datatype</groupId>
      <artifactId>jackson-datatype-jdk8</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.datatype</groupId>
      <artifactId>jackson-datatype-jsr310</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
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
              <archive>
                <addMavenDescriptor>false</addMavenDescriptor>
              </archive>
              <excludes>
                <exclude>io/akkord/execution/direct/**</exclude>
                <exclude>io/akkord/execution/executing/**</exclude>
                <exclude>io/akkord/execution/call/CallingBody*</exclude>
                <exclude>io/akkord/execution/call/Coroutine*</exclude>
                <exclude>io/akkord/execution/call/ParkedBodies*</exclude>
                <exclude>io/akkord/execution/code/WorkerCode*</exclude>
                <exclude>io/akkord/execution/code/ProgramLoader*</exclude>
                <exclude>io/akkord/execution/code/SentCode*</exclude>
                <exclude>io/akkord/execution/result/BlobResult*</exclude>
                <exclude>io/akkord/execution/result/GraphResults*</exclude>
                <exclude>io/akkord/execution/result/Held*</exclude>
                <exclude>io/akkord/execution/result/MemoryAccount*</exclude>
                <exclude>io/akkord/execution/result/ResultStore*</exclude>
                <exclude>io/akkord/execution/result/Spill*</exclude>
                <exclude>io/akkord/execution/result/Stored*</exclude>
                <exclude>io/akkord/execution/task/SlotExecutor*</exclude>
                <exclude>io/akkord/execution/task/TaskRun*</exclude>
                <exclude>io/akkord/execution/instance/GatedTasks*</exclude>
                <exclude>io/akkord/execution/task/Slot.class</exclude>
                <exclude>io/akkord/execution/log/LoggedTry*</exclude>
                <exclude>io/akkord/execution/log/Task*</exclude>
                <exclude>io/akkord/execution/call/SuspendedException*</exclude>
                <exclude>io/akkord/execution/instance/HeldBackException*</exclude>
                <exclude>**/package-info.class</exclude>
                <exclude>io/akkord/execution/call/TracedBody*</exclude>
                <exclude>io/akkord/execution/code/CodeWatch*</exclude>
                <exclude>io/akkord/execution/code/MissingProgramException*</exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
