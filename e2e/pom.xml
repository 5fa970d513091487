<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.zonekeeper</groupId>
    <artifactId>zonekeeper</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>zonekeeper-e2e</artifactId>
  <properties>
    <!-- They take minutes: ./verify leaves them to its option for Kubernetes. -->
    <excludedGroups>kubernetes,deep</excludedGroups>
    <!-- So many test classes run at a time, each with a cluster: they wait for it more than they work.
         Not more: a cluster that only waits takes up to a quarter of a processor. -->
    <test.forks>2</test.forks>
  </properties>
  <dependencies>
    <dependency>
      <groupId>dev.zonekeeper</groupId>
      <artifactId>zonekeeper-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.zonekeeper</groupId>
      <artifactId>zonekeeper-lab</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.zonekeeper</groupId>
      <artifactId>zonekeeper-bench</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.zonekeeper</groupId>
      <artifactId>zonekeeper-kubernetes</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.zonekeeper</groupId>
      <artifactId>zonekeeper-elect</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.zonekeeper</groupId>
      <artifactId>zonekeeper-agent</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Helm as a native library: charts are installed from tests without its binary. -->
    <dependency>
      <groupId>com.marcnuri.helm-java</groupId>
      <artifactId>helm-java</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Not a system property of its own: Maven makes nothing of a value that is only this placeholder. -->
          <argLine>${test.jvm} --enable-native-access=ALL-UNNAMED -Dtest.fork=${surefire.forkNumber}</argLine>
          <forkCount>${test.forks}</forkCount>
          <environmentVariables>
            <!-- Members of tests live for a minute: code that is made ahead of its use would cost more than it saves. -->
            <ZONEKEEPER_JAVA_OPTIONS>-XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining</ZONEKEEPER_JAVA_OPTIONS>
          </environmentVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
