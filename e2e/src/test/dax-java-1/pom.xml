<?xml version="1.0" encoding="UTF-8"?>
<!-- The libraries of DaxBridge.java, which build/install-clients copies to e2e/target/dax-java-1. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.tepui</groupId>
  <artifactId>dax-java-1</artifactId>
  <version>0</version>
  <packaging>pom</packaging>

  <properties>
    <aws.sdk.version>1.12.797</aws.sdk.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.amazonaws</groupId>
      <artifactId>amazon-dax-client</artifactId>
      <version>1.0.230341.0</version>
    </dependency>
    <!-- The client names an SDK version that does not exist. -->
    <dependency>
      <groupId>com.amazonaws</groupId>
      <artifactId>aws-java-sdk-core</artifactId>
      <version>${aws.sdk.version}</version>
    </dependency>
    <dependency>
      <groupId>com.amazonaws</groupId>
      <artifactId>aws-java-sdk-dynamodb</artifactId>
      <version>${aws.sdk.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
      </plugin>
    </plugins>
  </build>
</project>
