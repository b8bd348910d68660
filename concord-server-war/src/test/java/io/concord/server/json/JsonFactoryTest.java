package io.concord.server.json;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.spi.JsonProvider;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JsonFactoryTest {
    @Test
    void an_isolated_server_gets_its_own_provider_on_a_thread_of_the_application() throws Exception {
        var application = Thread.currentThread().getContextClassLoader();
        var classPath = Stream.of(JsonFactory.class, JsonProvider.class, JsonFactory.JSON.getClass())
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);

        try (var server = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())) {
            var provider = server.loadClass(JsonFactory.class.getName())
                    .getField("JSON")
                    .get(null);

            assertThat(provider.getClass().getClassLoader()).isSameAs(server);
            assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(application);
        }
    }
}
