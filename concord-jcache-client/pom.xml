<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.concord</groupId>
    <artifactId>concord</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>concord-jcache-client</artifactId>
  <name>Concord JCache client</name>
  <description>The client as a registered JCache provider (JSR 107), in one jar.</description>

  <properties>
    <!-- All packages that the classes use, except java.*. ClientJarIT checks the list. -->
    <bundle.imports>javax.cache;javax.cache.configuration;javax.cache.event;javax.cache.expiry;javax.cache.integration;javax.cache.management;javax.cache.processor;javax.cache.spi;version="[1.1,2)",javax.management;javax.net.ssl,jakarta.servlet;resolution:=optional</bundle.imports>
    <!-- The jar with the classifier 'thin' only registers the provider. It fits beside concord-client on the module path. -->
    <thin.classes>${project.build.directory}/thin-classes</thin.classes>
  </properties>

  <dependencies>
    <!-- Provided: the jar contains these classes, because a Java module or OSGi bundle must be a single jar. -->
    <dependency>
      <groupId>io.concord</groupId>
      <artifactId>concord-client</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>javax.cache</groupId>
      <artifactId>cache-api</artifactId>
    </dependency>
    <!-- Provided: applications do not need the annotations at run time. The cache API is their only dependency. -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Sets parsedVersion.osgiVersion, because 0.1.0-SNAPSHOT is no valid OSGi version. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>parse-version</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <!-- Compiles module-info.java together with the classes that are added to the jar later. -->
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>--patch-module</arg>
                <arg>io.concord.jcache=${project.basedir}/../clients/concord-client/target/classes${path.separator}${project.basedir}/../engine/concord-core/target/classes</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Sets the property with the path of the cache API. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>properties</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <!-- Maven compiles one module for each project. The second one needs the jar of concord-client, so it is compiled late. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>thin</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/javac</executable>
              <arguments>
                <argument>--release=${maven.compiler.release}</argument>
                <argument>-Xlint:all</argument>
                <argument>-Werror</argument>
                <argument>--module-path=${io.concord:concord-client:jar}${path.separator}${javax.cache:cache-api:jar}</argument>
                <argument>-d</argument>
                <argument>${thin.classes}</argument>
                <argument>src/thin/java/module-info.java</argument>
                <argument>src/thin/java/io/concord/jcache/thin/Providers.java</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Contains compiler arguments with paths of this machine. -->
          <excludes>
            <exclude>META-INF/jpms.args</exclude>
          </excludes>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>io.concord.jcache</Automatic-Module-Name>
              <Bundle-ManifestVersion>2</Bundle-ManifestVersion>
              <Bundle-SymbolicName>io.concord.jcache</Bundle-SymbolicName>
              <Bundle-Name>${project.name}</Bundle-Name>
              <Bundle-Version>${parsedVersion.osgiVersion}</Bundle-Version>
              <Export-Package>io.concord.client;version="${parsedVersion.osgiVersion}",io.concord.client.config;version="${parsedVersion.osgiVersion}",io.concord.jcache;version="${parsedVersion.osgiVersion}",io.concord.jcache.api;version="${parsedVersion.osgiVersion}"</Export-Package>
              <Import-Package>${bundle.imports}</Import-Package>
              <Require-Capability>osgi.ee;filter:="(&amp;(osgi.ee=JavaSE)(version=17))",osgi.extender;filter:="(osgi.extender=osgi.serviceloader.registrar)";resolution:=optional</Require-Capability>
              <Provide-Capability>osgi.serviceloader;osgi.serviceloader="javax.cache.spi.CachingProvider";register:="io.concord.jcache.ConcordCachingProvider"</Provide-Capability>
            </manifestEntries>
          </archive>
        </configuration>
        <executions>
          <execution>
            <id>thin</id>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classifier>thin</classifier>
              <!-- Scripts that take the first jar in 'target' must get the one that works alone. -->
              <outputDirectory>${project.build.directory}/thin</outputDirectory>
              <classesDirectory>${thin.classes}</classesDirectory>
              <archive combine.self="override"/>
            </configuration>
          </execution>
          <execution>
            <id>sources</id>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classifier>sources</classifier>
              <classesDirectory>${project.basedir}/../clients/concord-client/src/main/java</classesDirectory>
              <archive combine.self="override"/>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>thin</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${thin.classes}</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>client</id>
            <phase>process-classes</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.outputDirectory}</outputDirectory>
              <resources>
                <resource>
                  <directory>${project.basedir}/../clients/concord-client/target/classes</directory>
                </resource>
                <resource>
                  <directory>${project.basedir}/../engine/concord-core/target/classes</directory>
                  <includes>
                    <include>io/concord/core/format/**</include>
                    <include>io/concord/core/model/**</include>
                    <include>io/concord/core/operation/**</include>
                    <include>io/concord/core/protocol/**</include>
                    <include>io/concord/core/wire/**</include>
                  </includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <sourcepath>${project.basedir}/../clients/concord-client/src/main/java</sourcepath>
          <sourceFileIncludes>
            <sourceFileInclude>io/concord/client/*.java</sourceFileInclude>
            <sourceFileInclude>io/concord/client/config/*.java</sourceFileInclude>
            <sourceFileInclude>io/concord/jcache/api/*.java</sourceFileInclude>
          </sourceFileIncludes>
          <doclint>all,-missing</doclint>
          <failOnWarnings>true</failOnWarnings>
          <!-- The build does not download the Javadoc of other projects. -->
          <detectJavaApiLink>false</detectJavaApiLink>
          <detectLinks>false</detectLinks>
          <detectOfflineLinks>false</detectOfflineLinks>
          <notimestamp>true</notimestamp>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
