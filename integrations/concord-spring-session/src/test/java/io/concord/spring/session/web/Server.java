package io.concord.spring.session.web;

import io.concord.embedded.EmbeddedConcord;
import java.net.URI;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** One instance of an application, on a free port. */
record Server(ConfigurableApplicationContext context) implements AutoCloseable {
    static Server start(EmbeddedConcord store, WebApplicationType type, Class<?> application, String... properties) {
        return new Server(new SpringApplicationBuilder(application)
                .web(type)
                .registerShutdownHook(false)
                .properties(
                        "concord.client.endpoints=" + store.address(),
                        "server.address=127.0.0.1",
                        "server.port=0",
                        "server.shutdown=immediate",
                        "spring.main.banner-mode=off",
                        "logging.level.org=warn")
                .properties(properties)
                .run());
    }

    URI uri(String path) {
        return URI.create("http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port") + path);
    }

    @Override
    public void close() {
        context.close();
    }
}
