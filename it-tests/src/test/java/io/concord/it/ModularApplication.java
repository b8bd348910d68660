package io.concord.it;

import io.concord.client.Concord;
import io.concord.client.config.ConfigEntry;
import java.time.Duration;

/** Uses both public packages of the Java client. {@link ClientJarIT} runs it as a module, with an endpoint and a token. */
final class ModularApplication {
    private ModularApplication() {}

    public static void main(String[] arguments) {
        try (var concord = Concord.builder()
                        .endpoints(arguments[0])
                        .token(() -> arguments[1])
                        .connect();
                var lock = concord.locks().acquire("nightly", Duration.ofSeconds(10))) {
            lock.guard(concord.entries()).put("report", "finished");
            var entry = concord.entries().get("report").orElseThrow();
            System.out.println("report " + new ConfigEntry(entry.value(), entry.revision(), entry.author()).value());
        }
    }
}
