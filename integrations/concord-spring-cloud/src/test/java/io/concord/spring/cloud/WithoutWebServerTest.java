package io.concord.spring.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.client.Concord;
import io.concord.client.Instance;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.serviceregistry.Registration;

/**
 * Tests applications that have no library for a web server. They run in a JVM of their own, with a smaller class path and a hosts
 * file for a name with an underscore.
 */
@ConcordTest
@Tag("wide")
@Tag("boot-3")
class WithoutWebServerTest {
    private static final String LEAST =
            "(test-)?classes|concord-(client|core|spring).*|(commons-logging|cache-api|micrometer-(observation|commons)"
                    + "|spring-(core|jcl|beans|context|aop|expression|boot|boot-autoconfigure|cloud-commons))-\\d.*";

    @EnableAutoConfiguration
    static final class Job {
        public static void main(String[] arguments) {
            try (var job = SpringApplication.run(Job.class, arguments)) {
                System.out.println(
                        "status " + job.getBean(OwnServiceRegistry.class).getStatus(job.getBean(Registration.class)));
                System.out.println("blocking "
                        + job.getBean(DiscoveryClient.class)
                                .getInstances("shop")
                                .get(0)
                                .getUri());
                job.getBeanProvider(ReactiveDiscoveryClient.class)
                        .ifAvailable(discovery -> discovery
                                .getInstances("shop")
                                .toIterable()
                                .forEach(instance -> System.out.println("reactive " + instance.getUri())));
            }
        }
    }

    /** @param more libraries beside the least that an application has */
    @ParameterizedTest
    @ValueSource(strings = {"", "|(spring-web|spring-webflux|reactor-core|reactive-streams)-\\d.*"})
    void an_application_finds_others_is_not_listed_and_ends(
            String more, EmbeddedConcord store, Concord concord, @TempDir Path files) throws Exception {
        concord.services().register(new Instance("shop", "shop_1", 8080));
        var hosts = Files.writeString(files.resolve("hosts"), "127.0.0.7 shop_1\n127.0.0.1 localhost\n");
        var output = files.resolve("output");
        var command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djdk.net.hosts.file=" + hosts,
                "-cp",
                classPath(Pattern.compile(LEAST + more)),
                Job.class.getName(),
                "--spring.main.web-application-type=none");
        command.environment().put("CONCORD_ENDPOINTS", store.endpoint());
        command.environment().put("CONCORD_TOKEN", store.token());

        var job = command.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();

        try {
            assertThat(job.onExit()).succeedsWithin(Duration.ofMinutes(1));
        } finally {
            job.destroyForcibly();
        }
        var lines = Files.readAllLines(output);
        assertThat(lines).contains("status OUT_OF_SERVICE", "blocking http://127.0.0.7:8080");
        assertThat(lines.contains("reactive http://127.0.0.7:8080"))
                .as("%s", lines)
                .isEqualTo(!more.isEmpty());
    }

    private static String classPath(Pattern libraries) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> libraries.matcher(new File(entry).getName()).matches())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
