package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TokenGroup;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the programs in {@code src/generated-clients} with the clients that OpenAPI Generator makes from the document, and the
 * examples of the guide for other services. Needs {@code python3} with pip, {@code node}, {@code npm} and {@code go} on the
 * {@code PATH}, and downloads the rest.
 */
@Tag("long")
@OnEmbeddedHost
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class GeneratedClientsIT {
    static final String GUIDE = "docs/start/other-services.md";

    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final String GENERATOR_VERSION = "7.27.0";
    private static final String TYPESCRIPT = "typescript@5.9.3";

    private static final Path PROGRAMS = Clusters.projectHome().resolve("it-tests/src/generated-clients");
    private static final Path WORK = Clusters.emptied("generated-clients");

    private final EmbeddedHost host;

    GeneratedClientsIT(EmbeddedHost host) {
        this.host = host;
    }

    @BeforeAll
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    static void downloadGenerator() throws Exception {
        Files.writeString(Files.createDirectories(WORK).resolve("openapi.yaml"), OpenApiDocument.text());
        maven(
                "-N dependency:copy -Dmdep.stripVersion -Dartifact=org.openapitools:openapi-generator-cli:"
                        + GENERATOR_VERSION,
                WORK);
        for (var example : Examples.of(GUIDE, "sh")) {
            var script = example.replace("java -jar", "'" + JAVA + "' -jar");
            run(new ProcessBuilder("sh", "-ec", script).directory(WORK.toFile()));
        }
    }

    private static void maven(String words, Path output) throws IOException, InterruptedException {
        var home = Clusters.projectHome();
        run(command("-ntp " + words, home.resolve("mvnw").toString(), "-DoutputDirectory=" + output)
                .directory(home.toFile()));
    }

    @Test
    void a_python_client_puts_gets_lists_transacts_and_locks() throws Exception {
        generate("python", "python");
        Files.copy(PROGRAMS.resolve("shop.py"), WORK.resolve("python/shop.py"));
        Files.copy(PROGRAMS.resolve("requirements.txt"), WORK.resolve("requirements.txt"));
        run(command("python3 -m pip install --target python -r requirements.txt"));

        assertThat(runWithStore("python3 python/shop.py")).contains("done");
    }

    @Test
    void a_typescript_client_puts_gets_lists_transacts_and_locks() throws Exception {
        generate("typescript-fetch", "typescript/client");
        Files.copy(PROGRAMS.resolve("shop.ts"), WORK.resolve("typescript/shop.ts"));
        run(command("npm install --prefix typescript --no-audit --no-fund --ignore-scripts " + TYPESCRIPT));
        run(
                command(
                        "node typescript/node_modules/typescript/bin/tsc --strict --target es2022 --module commonjs typescript/shop.ts"));

        assertThat(runWithStore("node typescript/shop.js")).contains("done");
    }

    @Test
    void a_go_client_puts_lists_transacts_counts_and_renews_a_lock() throws Exception {
        Files.copy(PROGRAMS.resolve("shop.go"), WORK.resolve("go/shop.go"));
        run(command("go -C go mod init shop"));
        run(command("go -C go mod tidy"));

        assertThat(runWithStore("go -C go run shop.go")).contains("done");
    }

    @ParameterizedTest
    @CsvSource({"native, native", "resteasy, microprofile", "jersey, microprofile"})
    void a_java_client_puts_gets_lists_transacts_locks_and_follows_changes(String name, String library)
            throws Exception {
        var classPath = compile(name, library, PROGRAMS.resolve("java/Shop.java"), connection(library));

        assertThat(runWithStore(classPath + " -Djava.io.tmpdir=" + name + " Shop " + name, JAVA))
                .contains("done");
    }

    @ParameterizedTest
    @CsvSource({
        "retrofit, java --library retrofit2 -p useJakartaEe=true",
        // Jersey cannot send a header of the type OffsetDateTime.
        "helidon, java-helidon-client --library mp -p helidonVersion=3.2.11 -p dateLibrary=legacy"
    })
    void a_client_of_retrofit_or_helidon_reads_the_fence_and_the_holders_of_a_lock(String name, String generator)
            throws Exception {
        generate(generator, name);
        var classPath = compile(name, name, PROGRAMS.resolve("java/" + name + "/Locks.java"));

        assertThat(runWithStore(classPath + " Locks", JAVA)).contains("done");
    }

    /**
     * Compiles a program with a generated client, and returns the option for its class path.
     *
     * @param profile the profile with the libraries
     * @param client the folder of the generated client
     */
    private static String compile(String profile, String client, Path... program)
            throws IOException, InterruptedException {
        maven(
                "-f it-tests/src/generated-clients/java dependency:copy-dependencies -P" + profile,
                WORK.resolve(profile + "/lib"));
        var compiler = new ArrayList<>(List.of(JAVA + "c"));
        try (var files = Files.walk(WORK.resolve(client + "/src/main/java"))) {
            Stream.concat(Stream.of(program), files.filter(Files::isRegularFile))
                    .map(Path::toString)
                    .forEach(compiler::add);
        }
        var classPath = "-cp " + profile + "/classes" + File.pathSeparator + profile + "/lib/*";
        run(command(
                classPath + " -proc:none -encoding UTF-8 -d " + profile + "/classes", compiler.toArray(String[]::new)));
        return classPath;
    }

    @Test
    void the_java_examples_of_the_guide_are_parts_of_the_programs() throws IOException {
        var programs = Files.readString(connection("native")) + Files.readString(connection("microprofile"));

        assertThat(programs)
                .containsIgnoringWhitespaces(Examples.of(GUIDE, "java").toArray(String[]::new));
    }

    /** The last example reads a flag with OpenFeature's own provider for OFREP. */
    @Test
    void the_python_examples_of_the_guide_print_what_their_comments_say() throws Exception {
        var program = String.join("\n", Examples.of(GUIDE, "python"));
        Files.copy(PROGRAMS.resolve("guide-requirements.txt"), WORK.resolve("guide-requirements.txt"));
        run(command("python3 -m pip install --target guide -r guide-requirements.txt"));
        Files.writeString(WORK.resolve("guide/guide.py"), program);
        Shell.of(host, TokenGroup.WRITER).concord("flag", "set", "new-dashboard", "on");
        var writer = host.client(TokenGroup.WRITER);
        writer.send("PUT", Client.namespace("prices"), null);
        writer.send("PUT", Client.kv("prices", "l:4711"), new byte[1]);
        writer.send("PUT", Client.kv("prices", "l:4712"), new byte[1]);

        var printed = runWithStore("python3 guide/guide.py");

        assertThat(printed.lines())
                .containsExactlyElementsOf(program.lines()
                        .filter(line -> line.startsWith("print("))
                        .map(line -> line.replaceFirst(".* # ", ""))
                        .toList());
        assertThat(Client.text(writer.send("GET", "/v1/kv?namespace=prices", null)))
                .contains("l:4712")
                .doesNotContain("l:4711");
    }

    private static Path connection(String library) {
        return PROGRAMS.resolve("java/" + library + "/Connection.java");
    }

    private static void generate(String generator, String folder) throws IOException, InterruptedException {
        // Helidon's generator asks a website for its versions. Without host names, it uses its own list.
        Files.writeString(WORK.resolve("no-hosts"), "");
        run(command(
                "-jar openapi-generator-cli.jar generate -i openapi.yaml -g " + generator + " -o " + folder,
                JAVA,
                "-Djdk.net.hosts.file=no-hosts"));
    }

    /** Runs a program with the store, and with a {@link LaterRelease} that shows a lock with one holder. */
    private String runWithStore(String words, String... first) throws IOException, InterruptedException {
        var program = command(words, first);
        program.environment().put("CONCORD_ENDPOINTS", host.endpoint().toString());
        program.environment().put("CONCORD_TOKEN", host.store().token());
        try (var later = new LaterRelease(heldLock())) {
            program.environment().put("LATER_RELEASE", later.endpoint());
            return run(program);
        }
    }

    private String heldLock() throws IOException {
        var writer = host.client(TokenGroup.WRITER);
        // From the second program on, the lock is held already.
        writer.send("POST", "/v1/locks/later?ttl=1h", null);
        return Client.text(writer.send("GET", "/v1/locks/later", null));
    }

    /** @param first the words that come before the others and can contain spaces */
    private static ProcessBuilder command(String words, String... first) {
        var all = new ArrayList<>(List.of(first));
        all.addAll(List.of(words.split(" ")));
        return new ProcessBuilder(all).directory(WORK.toFile());
    }

    /** Returns the output of a program. Fails unless it exits with 0. */
    private static String run(ProcessBuilder program) throws IOException, InterruptedException {
        var log = Files.createTempFile(WORK, "program", ".log");
        var process =
                program.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            int status = process.waitFor();
            var output = Files.readString(log);
            assertThat(status).as("%s: %s", program.command(), output).isZero();
            return output;
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
