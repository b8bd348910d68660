package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs the programs in {@code src/generated-clients} with the clients that OpenAPI Generator makes from the document. Needs {@code
 * python3} with pip, {@code node} and {@code npm} on the {@code PATH}, and downloads the rest.
 */
@Tag("long")
@OnEmbeddedHost
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class GeneratedClientsIT {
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
        run(command(
                        "-ntp -N dependency:copy -Dmdep.stripVersion -Dartifact=org.openapitools:openapi-generator-cli:"
                                + GENERATOR_VERSION,
                        Clusters.projectHome().resolve("mvnw").toString(),
                        "-DoutputDirectory=" + WORK)
                .directory(Clusters.projectHome().toFile()));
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

    private static void generate(String generator, String folder) throws IOException, InterruptedException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        run(command("-jar openapi-generator-cli.jar generate -i openapi.yaml -g " + generator + " -o " + folder, java));
    }

    private String runWithStore(String words) throws IOException, InterruptedException {
        var program = command(words);
        program.environment().put("CONCORD_ENDPOINTS", host.endpoint().toString());
        program.environment().put("CONCORD_TOKEN", host.store().token());
        return run(program);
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
