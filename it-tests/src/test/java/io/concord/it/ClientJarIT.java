package io.concord.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.concord.core.protocol.JsonParser;
import io.concord.embedded.EmbeddedConcord;
import io.concord.jcache.api.UnavailableException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleFinder;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarFile;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.cache.Caching;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.NodeList;

/** Tests that an application runs with the client's jars on the class path and the module path, and what they contain. */
@BesideSharedCluster
@Tag("wide")
class ClientJarIT {
    private static final Path JAR = Path.of(requireNonNull(System.getProperty("client.jar"), "client.jar"));
    private static final Path SOURCE = Path.of(
            requireNonNull(System.getProperty("concord.home"), "concord.home"),
            "it-tests/src/test/java/io/concord/it/JarApplication.java");
    private static final Path OF_CLIENT = SOURCE.resolveSibling("ModularApplication.java");
    private static final Path THIN =
            JAR.resolveSibling("thin").resolve(JAR.getFileName().toString().replaceFirst("\\.jar$", "-thin.jar"));
    private static final String POM = "META-INF/maven/io.concord/concord-jcache-client/pom.xml";
    private static final String OF_APPLICATIONS =
            "/project/dependencies/dependency[not(scope) or scope='compile' or scope='runtime']/artifactId";
    private static final long TIMEOUT_SECONDS = 45;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    @Test
    void an_application_needs_only_this_jar_and_the_cache_api() throws Exception {
        assertRuns("-cp", path(JAR, api()), SOURCE.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"io.concord.jcache", "cache.api"})
    void a_module_requires_only_the_client_or_the_cache_api(String required) throws Exception {
        assertRuns(module(SOURCE, List.of(required), JAR, api()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"io.concord.jcache", "io.concord.client", "cache.api"})
    void the_thin_jar_registers_the_provider_of_concord_client_on_the_module_path(String required) throws Exception {
        assertRuns(module(SOURCE, List.of(required), THIN, jarOf("concord-client"), api()));
    }

    @Test
    @Tag("long")
    void the_thin_jar_registers_the_provider_on_the_class_path() throws Exception {
        assertRuns("-cp", path(THIN, jarOf("concord-client"), api()), SOURCE.toString());
    }

    @Test
    @Tag("long")
    void a_module_uses_the_java_client_with_each_choice_of_jars() throws Exception {
        try (var store = EmbeddedConcord.start()) {
            var ofProvider = module(OF_CLIENT, List.of("io.concord.jcache"), JAR, api());
            assertUsesClient(ofProvider, store.endpoint(), store.token());

            var ofClient = module(OF_CLIENT, List.of("io.concord.client", "java.net.http"), jarOf("concord-client"));
            assertUsesClient(ofClient, store.endpoint(), store.token());

            var ofPair = module(OF_CLIENT, List.of("io.concord.jcache"), THIN, jarOf("concord-client"), api());
            assertUsesClient(ofPair, store.endpoint(), store.token());
        }
    }

    @Test
    void the_module_lets_the_openfeature_provider_use_the_json_parser() {
        var module =
                ModuleFinder.of(JAR).find("io.concord.jcache").orElseThrow().descriptor();

        assertThat(module.exports())
                .anyMatch(export -> export.source().equals(JsonParser.class.getPackageName())
                        && export.targets().contains("io.concord.openfeature"));
    }

    /** Compiles an application as a module, and returns the arguments with which {@code java} runs it. */
    private String[] module(Path source, List<String> required, Path... jars) throws IOException {
        var requires = required.stream().map(name -> "requires " + name + ";").collect(Collectors.joining());
        var declaration =
                Files.writeString(directory.resolve("module-info.java"), "module application {" + requires + "}");
        var classes = directory.resolve("classes").toString();
        var compiler = ToolProvider.findFirst("javac").orElseThrow();
        assertThat(compiler.run(
                        System.out,
                        System.err,
                        "-d",
                        classes,
                        "-p",
                        path(jars),
                        declaration.toString(),
                        source.toString()))
                .isZero();
        var main =
                "application/io.concord.it." + source.getFileName().toString().replace(".java", "");
        return new String[] {"-p", classes + File.pathSeparator + path(jars), "-m", main};
    }

    private void assertUsesClient(String[] program, String endpoint, String token) throws Exception {
        var command = new ArrayList<>(List.of(program));
        command.addAll(List.of(endpoint, token));

        assertThat(run(command).lines()).containsExactly("report finished");
    }

    /** Leaves out the log record with the client's version, which the JDK prints as two lines. */
    private static List<String> withoutVersion(String output) {
        return output.lines()
                .filter(line -> !line.contains("ClientBuild") && !line.endsWith("opens a connection"))
                .toList();
    }

    private static String path(Path... jars) {
        return Arrays.stream(jars).map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static Path jarOf(String artifact) {
        var name = JAR.getFileName().toString().replace("concord-jcache-client", artifact);
        return Modules.folder(artifact).resolve("target").resolve(name);
    }

    private void assertRuns(String... program) throws Exception {
        try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            var absent = "127.0.0.1:" + unusedPort();

            var command = new ArrayList<>(List.of(program));
            command.add("concord+http://127.0.0.1:" + silent.getLocalPort() + "/");
            command.add("concord+http://" + absent + "/");
            var lines = run(command);

            assertThat(lines).containsPattern("Concord client \\d\\S+ \\(commit \\w+\\) opens a connection");
            assertThat(withoutVersion(lines))
                    .hasSize(3)
                    .contains("provider io.concord.jcache.ConcordCachingProvider", "opened users")
                    .anyMatch(line ->
                            line.startsWith("failed " + UnavailableException.class.getName()) && line.contains(absent));
        }
    }

    @Test
    void the_manifest_names_the_module_and_the_bundle() throws IOException {
        try (var jar = new JarFile(JAR.toFile())) {
            var manifest = jar.getManifest().getMainAttributes();

            assertThat(manifest.getValue("Automatic-Module-Name")).isEqualTo("io.concord.jcache");
            assertThat(manifest.getValue("Bundle-ManifestVersion")).isEqualTo("2");
            assertThat(manifest.getValue("Bundle-SymbolicName")).isEqualTo("io.concord.jcache");
            assertThat(manifest.getValue("Bundle-Version")).matches("\\d+\\.\\d+\\.\\d+(\\.[A-Za-z0-9_-]+)?");
            assertThat(packages(manifest.getValue("Export-Package")))
                    .containsExactlyInAnyOrder(
                            "io.concord.client",
                            "io.concord.client.config",
                            "io.concord.jcache",
                            "io.concord.jcache.api",
                            "io.concord.telemetry");
            assertThat(manifest.getValue("Require-Capability"))
                    .contains("osgi.ee;filter:=\"(&(osgi.ee=JavaSE)(version=17))\"");
            assertThat(manifest.getValue("Provide-Capability"))
                    .contains("osgi.serviceloader=\"javax.cache.spi.CachingProvider\"")
                    .contains("register:=\"io.concord.jcache.ConcordCachingProvider\"");
        }
    }

    @Test
    void the_bundle_imports_the_packages_that_its_classes_use() throws IOException {
        try (var jar = new JarFile(JAR.toFile())) {
            var used = classes(jar).stream()
                    .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                    .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                    .map(JavaClass::getPackageName)
                    .filter(name -> !name.isEmpty() && !name.matches("(java|io\\.concord|org\\.jspecify)\\..*"))
                    .collect(Collectors.toSet());

            assertThat(packages(jar.getManifest().getMainAttributes().getValue("Import-Package")))
                    .containsExactlyInAnyOrderElementsOf(used);
        }
    }

    @Test
    void the_jar_contains_only_the_client_and_the_classes_of_the_core_that_it_needs() throws IOException {
        try (var jar = new JarFile(JAR.toFile())) {
            var names = jar.stream().map(entry -> entry.getName()).toList();
            var classes = classes(jar);

            assertThat(names).doesNotHaveDuplicates();
            assertThat(names.stream()
                            .filter(name -> name.endsWith(".class"))
                            .filter(name -> !name.equals("module-info.class")))
                    .isNotEmpty()
                    .allMatch(
                            name -> name.matches(
                                    "io/concord/(cache|client|jcache|settings|spi|telemetry|transport|core/(format|model|operation|protocol|wire))/.*"),
                            "of the client, or of the contract");
            assertThat(classes.stream()
                            .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                            .map(dependency -> dependency
                                    .getTargetClass()
                                    .getBaseComponentType()
                                    .getName())
                            .filter(name -> name.startsWith("io.concord."))
                            .distinct())
                    .isNotEmpty()
                    .allMatch(classes::contain, "in the jar");
        }
    }

    @Test
    void the_published_pom_depends_only_on_the_cache_api() throws Exception {
        try (var jar = new JarFile(JAR.toFile());
                var pom = jar.getInputStream(jar.getEntry(POM))) {
            assertThat(dependencies(pom)).containsExactly("cache-api");
        }
    }

    @Test
    void jars_with_sources_and_javadoc_are_built_beside_it() throws IOException {
        var name = JAR.getFileName().toString().replaceFirst("\\.jar$", "");
        try (var sources = new JarFile(JAR.resolveSibling(name + "-sources.jar").toFile());
                var pages =
                        new JarFile(JAR.resolveSibling(name + "-javadoc.jar").toFile())) {
            assertThat(sources.getEntry("io/concord/jcache/api/ConcordCache.java"))
                    .isNotNull();
            assertThat(pages.stream().map(entry -> entry.getName()).filter(page -> page.endsWith("/ConcordCache.html")))
                    .isNotEmpty();
            assertThat(pages.stream().map(entry -> entry.getName()).filter(page -> page.matches(".*io/concord/.*html")))
                    .allMatch(
                            page -> page.matches(
                                    ".*io/concord/(client|client/config|jcache/api|telemetry)/(class-use/)?[^/]*"),
                            "of the public packages");
        }
    }

    private static Path api() throws URISyntaxException {
        return Path.of(Caching.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
    }

    private String run(List<String> arguments) throws Exception {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var output = directory.resolve("output");
        var command = new ArrayList<>(List.of(java));
        command.addAll(arguments);
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(key -> key.startsWith("CONCORD_") || key.startsWith("JAVA_"));
        var process = builder.start();
        try {
            assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS))
                    .as("it ends without the silent cluster: %s", Files.readString(output))
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.exitValue()).as(Files.readString(output)).isZero();
        return Files.readString(output);
    }

    private static int unusedPort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static JavaClasses classes(JarFile jar) {
        return new ClassFileImporter().importJar(jar);
    }

    /** Returns the packages in a manifest header, without attributes and directives. */
    private static Set<String> packages(String header) {
        return Arrays.stream(header.replaceAll("\"[^\"]*\"", "").split("[;,]"))
                .filter(part -> !part.contains("="))
                .collect(Collectors.toSet());
    }

    private static Set<String> dependencies(InputStream pom) throws Exception {
        var document = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(pom);
        var xpath = XPathFactory.newInstance().newXPath();
        // The parent POM adds jspecify to all modules. Without a scope of its own here, applications would get it, too.
        assertThat(xpath.evaluate("//dependency[artifactId='jspecify']/scope", document))
                .isEqualTo("provided");
        var found = (NodeList) xpath.evaluate(OF_APPLICATIONS, document, XPathConstants.NODESET);
        return IntStream.range(0, found.getLength())
                .mapToObj(index -> found.item(index).getTextContent())
                .collect(Collectors.toSet());
    }
}
