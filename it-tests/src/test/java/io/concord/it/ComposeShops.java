package io.concord.it;

import static io.concord.it.ComposeMembers.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;

/** Two instances of the Spring sample, as the service that the page on containers shows. */
record ComposeShops(Podman podman) {
    private static final String PRICE = "/prices/7";

    static ComposeShops start(Podman podman, ContainerOperator operator) throws IOException {
        var context = Files.createDirectory(operator.directory.resolve("shop"));
        Files.copy(
                Runbook.file("integrations/concord-spring-sample/target/concord-spring-sample.jar"),
                context.resolve("shop.jar"));
        Files.writeString(context.resolve("Containerfile"), """
                FROM %s
                COPY --chown=2000 shop.jar /
                USER 2000:2000
                CMD ["java", "-Xmx128m", "-XX:TieredStopAtLevel=1", "-jar", "/shop.jar", "--server.address=0.0.0.0", "--concord.client.timeout-millis=30000"]
                """.formatted(Podman.BASE_IMAGE));
        podman.run("build", "--pull=never", "-t", "shop", context.toString());

        operator.follow("Connect an application");
        var service = Files.readString(Runbook.file("docs/operations/containers.md"))
                .replaceFirst("(?s).*?```yaml\n(.*?)```.*", "$1");
        var compose = operator.directory.resolve("concord-cluster/compose.yaml");
        Files.writeString(compose, Files.readString(compose).replace("\nservices:\n", "\nservices:\n" + service));
        operator.shell.run("podman compose -f concord-cluster/compose.yaml up --detach --scale shop=2 shop");
        return new ComposeShops(podman);
    }

    /** Checks that each instance has hits, and that an eviction by the other instance ends them. A price names its load. */
    void assertCachesAreCoherent() throws IOException {
        for (int instance = 1; instance <= 2; instance++) {
            var reader = address(instance);
            var writer = address(3 - instance);
            awaitHit(writer);
            var cached = awaitHit(reader);

            send("DELETE", writer + "/catalogue");

            assertThat(send("GET", reader + PRICE)).isNotEqualTo(cached);
        }
    }

    private String awaitHit(String address) {
        var seen = new HashSet<String>();
        return eventually().until(() -> send("GET", address + PRICE), answer -> !seen.add(answer));
    }

    /** Checks that both instances answer at the first attempt. */
    void assertAvailable() throws IOException {
        for (int instance = 1; instance <= 2; instance++) {
            assertThat(send("GET", address(instance) + PRICE)).contains("load");
        }
    }

    private String address(int instance) throws IOException {
        var field = "(index .NetworkSettings.Networks \"concord-cluster_default\").IPAddress";
        return "http://" + podman.inspect("concord-cluster-shop-" + instance, field) + ":8080";
    }

    private String send(String method, String url) throws IOException {
        return podman.machine().run("curl", "-sS", "--fail-with-body", "-X", method, url);
    }
}
