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

  <artifactId>akkord-node</artifactId>
  <name>Akkord: nodes</name>
  <description>Settings and their profiles, TLS, and how a node starts, joins and ends.</description>

  <properties>
    <!-- akkord-client has a size limit, and the names of local variables are a tenth of these classes. -->
    <maven.compiler.debuglevel>lines,source</maven.compiler.debuglevel>
    <parameter.names>false</parameter.names>
    <!-- These tests often wait for timeouts, and most other modules wait for this one. -->
    <forkCount>2</forkCount>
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
      <artifactId>akkord-execution</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-persistence</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-actors</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.akkord</groupId>
      <artifactId>akkord-logging</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-actor-testkit-typed_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- For akkord-client, as in actors/engine/pom.xml. -->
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
                <exclude>io/akkord/cluster/node/NodeLife*</exclude>
                <exclude>io/akkord/cluster/node/Join*</exclude>
                <exclude>io/akkord/cluster/temporary/**</exclude>
                <exclude>io/akkord/cluster/node/Founding*</exclude>
                <exclude>io/akkord/cluster/node/Coordinator*</exclude>
                <exclude>io/akkord/cluster/node/Membership*</exclude>
                <exclude>io/akkord/cluster/node/SystemMembership*</exclude>
                <exclude>io/akkord/cluster/node/Worker*</exclude>
                <exclude>io/akkord/cluster/node/ProcessSpill*</exclude>
                <exclude>io/akkord/cluster/node/UnfinishedGraphs*</exclude>
                <exclude>io/akkord/cluster/node/Doctor*</exclude>
                <exclude>io/akkord/cluster/check/Machine*</exclude>
                <exclude>io/akkord/cluster/monitor/HealthProbe*</exclude>
                <exclude>io/akkord/cluster/settings/SettingsPage*</exclude>
                <exclude>io/akkord/cluster/settings/ReferenceComments*</exclude>
                <exclude>**/package-info.class</exclude>
                <exclude>io/akkord/cluster/tls/SecretArguments*</exclude>
                <exclude>io/akkord/cluster/node/Akkord*</exclude>
                <exclude>io/akkord/cluster/node/ActorEntry*</exclude>
                <exclude>io/akkord/cluster/monitor/NodeStatus*</exclude>
                <exclude>io/akkord/cluster/node/FileTrees*</exclude>
                <exclude>io/akkord/cluster/classpath/?reload*</exclude>
                <exclude>io/akkord/cluster/monitor/HttpPort*</exclude>
                <exclude>io/akkord/cluster/monitor/Measuring*</exclude>
                <exclude>io/akkord/cluster/settings/LocalPlan*</exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
