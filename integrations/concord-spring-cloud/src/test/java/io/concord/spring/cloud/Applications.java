package io.concord.spring.cloud;

import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.client.ReactorResourceFactory;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Starts Spring Boot applications on free ports, and closes them. They answer {@code /hello} with their port. */
final class Applications implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(30);
    static final String GATEWAY = "--spring.cloud.gateway.server.webflux.";
    static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final EmbeddedConcord store;
    private final List<ConfigurableApplicationContext> started = new ArrayList<>();

    Applications(EmbeddedConcord store) {
        this.store = store;
    }

    @EnableAutoConfiguration
    @Configuration(proxyBeanMethods = false)
    @RestController
    static class Application {
        private final ConfigurableApplicationContext context;

        Application(ConfigurableApplicationContext context) {
            this.context = context;
        }

        /** Otherwise the first application that stops would close the threads and connections of all others. */
        @Bean
        static BeanPostProcessor ownNettyResources() {
            return new BeanPostProcessor() {
                @Override
                public Object postProcessBeforeInitialization(Object bean, String name) {
                    if (bean instanceof ReactorResourceFactory resources) {
                        resources.setUseGlobalResources(false);
                        resources.setShutdownQuietPeriod(Duration.ZERO);
                    }
                    return bean;
                }
            };
        }

        @RequestMapping("/hello")
        String hello() {
            return String.valueOf(port(context));
        }
    }

    /** Starts an application that stops without a delay. */
    ConfigurableApplicationContext start(String name, String... arguments) {
        return run(prepare(name, Map.of("concord.discovery.shutdown-delay-millis", 0)), arguments);
    }

    /** Starts a Gateway with a route from {@code /route} to the service {@code shop}. */
    ConfigurableApplicationContext startGateway(String... arguments) {
        var all = new ArrayList<>(List.of(
                "--spring.main.web-application-type=reactive",
                GATEWAY + "enabled=true",
                GATEWAY + "routes[0].id=shop",
                GATEWAY + "routes[0].uri=lb://shop",
                GATEWAY + "routes[0].predicates[0]=Path=/route/**",
                GATEWAY + "routes[0].filters[0]=StripPrefix=1"));
        all.addAll(List.of(arguments));
        return start("gateway", all.toArray(String[]::new));
    }

    /** Returns an application that has no other settings of discovery than those given. */
    SpringApplication prepare(String name, Map<String, Object> settings) {
        var all = new HashMap<>(settings);
        all.put("spring.application.name", name);
        all.put("spring.main.banner-mode", "off");
        all.put("logging.level.root", "WARN");
        all.put("server.address", "127.0.0.1");
        all.put("server.port", 0);
        all.put("spring.cloud.gateway.server.webflux.enabled", false);
        all.put("concord.client.endpoints", store.address());
        var application = new SpringApplication(Application.class);
        application.setDefaultProperties(all);
        return application;
    }

    ConfigurableApplicationContext run(SpringApplication application, String... arguments) {
        var context = application.run(arguments);
        started.add(context);
        return context;
    }

    static int port(ConfigurableApplicationContext application) {
        return application.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    }

    static URI uri(ConfigurableApplicationContext application, String path) {
        return URI.create("http://127.0.0.1:" + port(application) + path);
    }

    static HttpResponse<String> get(URI uri) throws IOException, InterruptedException {
        return HTTP.send(HttpRequest.newBuilder(uri).timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        started.parallelStream().forEach(ConfigurableApplicationContext::close);
    }
}
