package io.concord.spring.boot;

import static org.awaitility.Awaitility.await;

import io.concord.embedded.EmbeddedConcord;
import io.concord.spring.ConcordCacheManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cache.Cache;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** A store with an audit log, and instances with the recommended settings and tokens of their own. */
final class Company implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(30);

    final EmbeddedConcord store;

    /** The log of the store and of all instances. */
    final List<String> log = new CopyOnWriteArrayList<>();

    private final Path files;
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    @ImportAutoConfiguration({ConcordConnectionAutoConfiguration.class, ConcordAutoConfiguration.class})
    static class Starter {}

    record Instance(ConcordCacheManager caches) {
        Cache cache(String name) {
            return Objects.requireNonNull(caches.getCache(name));
        }

        /** Loads a value until it is cached. */
        Instance load(String cache, Object key, Object value) {
            await().atMost(PATIENCE)
                    .pollDelay(Duration.ZERO)
                    .until(() -> cache(cache).get(key, () -> value) == value && has(cache, key));
            return this;
        }

        boolean has(String cache, Object key) {
            return cache(cache).get(key) != null;
        }
    }

    record Answer(int status, String body) {}

    Company(Path files) {
        this.files = files;
        this.store = EmbeddedConcord.builder()
                .directory(files.resolve("data"))
                .setting("concord.audit.file", files.resolve("audit.jsonl").toString())
                .setting("concord.auth.clock-skew-seconds", "0")
                .start();
        var root = Logger.getLogger("");
        var handler = new Handler() {
            @Override
            public void publish(LogRecord line) {
                log.add(new SimpleFormatter().format(line));
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        root.addHandler(handler);
        open.push(() -> root.removeHandler(handler));
        open.push(store);
    }

    Instance start(String... settings) {
        var context = new AnnotationConfigApplicationContext();
        TestPropertyValues.of(
                        "concord.client.endpoints=" + store.endpoint(),
                        "concord.cache.defaults.values=local",
                        "concord.cache.defaults.contents=private",
                        "concord.cache.defaults.on-unavailable=miss")
                .and(settings)
                .applyTo(context);
        context.register(Applications.Caching.class, Starter.class);
        context.refresh();
        open.push(context);
        return new Instance(context.getBean(ConcordCacheManager.class));
    }

    /** Returns the setting for a new token, which has these verbs in a namespace. */
    String tokenFor(String namespace, String... verbs) {
        return "concord.client.token=" + token("1h", namespace, verbs);
    }

    String token(String lifetime, String namespace, String... verbs) {
        var request =
                "{\"name\":\"shop\",\"lifetime\":\"%s\",\"grants\":[{\"namespace\":\"%s\",\"key\":\"**\",\"verbs\":[\"%s\"]}]}"
                        .formatted(lifetime, namespace, String.join("\",\"", verbs));
        return await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .until(() -> send(store.token(), "POST", "/v1/tokens", request), answer -> answer.status() == 201)
                .body()
                .replaceFirst("(?s).*\"token\":\"([^\"]+).*", "$1");
    }

    Answer asAdmin(String method, String path) {
        return send(store.token(), method, path, "");
    }

    Answer send(String token, String method, String path, String json) {
        try {
            var request = (HttpURLConnection)
                    URI.create(store.endpoint() + path).toURL().openConnection();
            request.setRequestMethod(method);
            request.setRequestProperty("Authorization", "Bearer " + token);
            request.setRequestProperty("Accept", "*/*");
            if (!json.isEmpty()) {
                request.setRequestProperty("Content-Type", "application/json");
                request.setDoOutput(true);
                request.getOutputStream().write(json.getBytes(StandardCharsets.UTF_8));
            }
            int status = request.getResponseCode();
            try (var body = status < 400 ? request.getInputStream() : request.getErrorStream()) {
                return new Answer(status, new String(body.readAllBytes(), StandardCharsets.ISO_8859_1));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void awaitListed(String cache, String text) {
        await().atMost(PATIENCE)
                .until(() ->
                        asAdmin("GET", "/v1/caches?namespace=" + cache).body().contains(text));
    }

    /** Returns the contents of the data directory and of the audit log. */
    String stored() throws IOException {
        var all = new StringBuilder();
        try (var paths = Files.walk(files)) {
            for (var file : paths.filter(Files::isRegularFile).toList()) {
                all.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return all.toString();
    }

    @Override
    public void close() {
        try {
            for (var part : open) {
                part.close();
            }
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
