package io.concord.jcache;

import static org.awaitility.Awaitility.await;

import io.concord.embedded.EmbeddedConcord;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.cache.Cache;
import javax.cache.configuration.MutableConfiguration;

/** Instances of an application that share one cache, and threads for their calls. */
final class Instances implements AutoCloseable {
    private final EmbeddedConcord store;
    private final List<ConcordCachingProvider> providers = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    Instances(EmbeddedConcord store) {
        this.store = store;
    }

    /** Starts an instance. Each setting is {@code key=value}, without {@code concord.client.}. */
    <V> Cache<String, V> open(MutableConfiguration<String, V> configuration, String... settings) {
        var properties = new Properties();
        properties.setProperty("concord.client.timeout-millis", "30000");
        for (var setting : settings) {
            properties.setProperty("concord.client." + setting.split("=")[0], setting.split("=")[1]);
        }
        var provider = new ConcordCachingProvider();
        providers.add(provider);
        var cache = provider.getCacheManager(URI.create(store.address()), null, properties)
                .createCache("rows", configuration);
        await().ignoreExceptions().pollDelay(Duration.ZERO).until(() -> !cache.containsKey("connected"));
        return cache;
    }

    <T> CompletableFuture<T> start(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, threads);
    }

    /** Returns once the call waits or has ended. */
    <T> CompletableFuture<T> startUntilWaiting(Supplier<T> call) {
        var thread = new CompletableFuture<Thread>();
        var result = start(() -> {
            thread.complete(Thread.currentThread());
            return call.get();
        });
        await().pollInterval(Duration.ofMillis(2))
                .until(() -> result.isDone() || thread.join().getState() == Thread.State.WAITING);
        return result;
    }

    <T> List<T> together(int count, IntFunction<T> call) {
        var calls = IntStream.range(0, count)
                .mapToObj(i -> start(() -> call.apply(i)))
                .toList();
        return calls.stream().map(CompletableFuture::join).toList();
    }

    @Override
    public void close() {
        threads.shutdownNow();
        providers.forEach(ConcordCachingProvider::close);
    }
}
