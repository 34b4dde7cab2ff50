<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.akkord</groupId>
    <artifactId>akkord-parent</artifactId>
    <version>0.5.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>akkord-dist-parent</artifactId>
  <packaging>pom</packaging>
  <name>Akkord: distributions</name>
  <description>How an archive of the launcher is made. All files that people install end up in this module's target.</description>

  <modules>
    <module>server</module>
    <module>full</module>
  </modules>

  <properties>
    <!-- As the modules below see them. -->
    <dist.sources>${project.basedir}/../src</dist.sources>
    <dist.output>${project.basedir}/../target</dist.output>
    <dist.checkout>${project.basedir}/../../../..</dist.checkout>
    <!-- Any format of the Assembly plugin, such as zip for Windows. -->
    <dist.format>tar.gz</dist.format>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <build>
    <!-- These modules make no jars, so they leave out the licence and the notices of jars. -->
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
    </resources>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <configuration>
            <skipIfEmpty>true</skipIfEmpty>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <executions>
            <execution>
              <id>classpath</id>
              <phase>prepare-package</phase>
              <goals>
                <goal>build-classpath</goal>
              </goals>
              <configuration>
                <includeScope>provided</includeScope>
                <!-- The launcher puts it first by itself. -->
                <excludeArtifactIds>${dist.firstJar}</excludeArtifactIds>
                <prefix>.</prefix>
                <fileSeparator>/</fileSeparator>
                <pathSeparator>:</pathSeparator>
                <outputFile>${project.build.directory}/classpath.txt</outputFile>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>license-maven-plugin</artifactId>
          <version>2.11.1</version>
          <executions>
            <execution>
              <id>third-party</id>
              <phase>prepare-package</phase>
              <goals>
                <goal>add-third-party</goal>
              </goals>
              <configuration>
                <includedScopes>provided</includedScopes>
                <excludedGroups>io\.akkord</excludedGroups>
                <failOnMissing>true</failOnMissing>
                <fileTemplate>${dist.sources}/archive/third-party.ftl</fileTemplate>
                <outputDirectory>${project.build.directory}</outputDirectory>
              </configuration>
            </execution>
            <execution>
              <id>bill-of-materials</id>
              <phase>prepare-package</phase>
              <goals>
                <goal>add-third-party</goal>
              </goals>
              <configuration>
                <includedScopes>provided</includedScopes>
                <fileTemplate>${dist.sources}/archive/cyclonedx.ftl</fileTemplate>
                <outputDirectory>${project.build.directory}</outputDirectory>
                <thirdPartyFilename>bom.cdx.json</thirdPartyFilename>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.8.0</version>
          <executions>
            <execution>
              <id>archive</id>
              <phase>package</phase>
              <goals>
                <goal>single</goal>
              </goals>
              <configuration>
                <descriptors>
                  <descriptor>${dist.sources}/archive/assembly.xml</descriptor>
                </descriptors>
                <finalName>${dist.name}</finalName>
                <outputDirectory>${dist.output}</outputDirectory>
                <appendAssemblyId>false</appendAssemblyId>
                <attach>false</attach>
                <recompressZippedFiles>false</recompressZippedFiles>
                <tarLongFileMode>posix</tarLongFileMode>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <!-- No jar of an earlier build is shipped. -->
          <execution>
            <id>begin-empty</id>
            <phase>initialize</phase>
            <goals>
              <goal>clean</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
