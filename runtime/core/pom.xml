<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.akkord</groupId>
    <artifactId>akkord-runtime</artifactId>
    <version>0.4.0-SNAPSHOT</version>
  </parent>

  <artifactId>akkord-core</artifactId>
  <name>Akkord: core</name>
  <description>The pure decisions: graph compilation, scheduling, placement, worker dataflow, liveness.</description>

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
      <groupId>org.scalatest</groupId>
      <artifactId>scalatest_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>co.helmethair</groupId>
      <artifactId>scalatest-junit-runner</artifactId>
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
                <exclude>io/akkord/core/supervisor/**</exclude>
                <exclude>io/akkord/core/placement/**</exclude>
                <exclude>io/akkord/core/ordering/**</exclude>
                <exclude>io/akkord/core/worker/*</exclude>
                <exclude>io/akkord/core/worker/dataflow/**</exclude>
                <exclude>io/akkord/core/quota/Accounts*</exclude>
                <exclude>io/akkord/core/quota/SlotShares*</exclude>
                <exclude>io/akkord/core/access/Caller*</exclude>
                <exclude>io/akkord/core/access/Action*</exclude>
                <exclude>io/akkord/core/history/**</exclude>
                <exclude>io/akkord/core/link/**</exclude>
                <exclude>io/akkord/core/explain/Explainer*</exclude>
                <exclude>io/akkord/core/explain/AttemptHistory*</exclude>
                <exclude>io/akkord/core/explain/ChainBack*</exclude>
                <exclude>io/akkord/core/explain/Timeline*</exclude>
                <exclude>io/akkord/core/explain/CriticalPath*</exclude>
                <exclude>io/akkord/core/explain/Failure*</exclude>
                <exclude>io/akkord/core/explain/*Profile*</exclude>
                <exclude>io/akkord/core/explain/SlotTimes*</exclude>
                <exclude>io/akkord/core/admin/DrainPlan*</exclude>
                <exclude>io/akkord/core/liveness/AbsentNodes*</exclude>
                <exclude>io/akkord/core/liveness/CoordinatorVote*</exclude>
                <exclude>io/akkord/core/liveness/LeaseTable*</exclude>
                <exclude>io/akkord/core/scaling/**</exclude>
                <exclude>%regex[io/akkord/core/worker/slots/(?!GraphOrdering).*]</exclude>
                <exclude>io/akkord/core/name/**</exclude>
                <exclude>io/akkord/core/worker/state/**</exclude>
                <exclude>io/akkord/core/replay/RetryTable*</exclude>
                <exclude>io/akkord/core/replay/CallMarks*</exclude>
                <exclude>io/akkord/core/message/ToWorker*</exclude>
                <exclude>io/akkord/core/message/ToPeer*</exclude>
                <exclude>io/akkord/core/collection/IntHeap*</exclude>
                <exclude>io/akkord/core/collection/MinTree*</exclude>
                <exclude>io/akkord/core/explain/OperationNames*</exclude>
                <exclude>io/akkord/core/collection/SmallList*</exclude>
                <exclude>io/akkord/core/explain/EventSink*</exclude>
                <exclude>io/akkord/core/graph/GraphIncarnation*</exclude>
                <exclude>io/akkord/core/liveness/LeaseAnswer*</exclude>
                <exclude>io/akkord/core/message/WorkerAddress*</exclude>
                <exclude>io/akkord/core/space/CompactionRule*</exclude>
                <exclude>io/akkord/core/space/SnapshotRule*</exclude>
                <exclude>**/package-info.class</exclude>
                <exclude>io/akkord/core/admin/GraphListing*</exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
