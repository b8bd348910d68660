package shop;

import io.quarkus.cache.CacheInvalidate;
import io.quarkus.cache.CacheInvalidateAll;
import io.quarkus.cache.CacheKey;
import io.quarkus.cache.CacheResult;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.io.File;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/** Has only the annotations of Quarkus. Most methods return the number of their load. */
@ApplicationScoped
public class Prices {
    static final AtomicInteger LOADS = new AtomicInteger();

    @Inject
    Tenant tenant;

    @CacheResult(cacheName = "prices")
    public String of(@CacheKey String id, Runnable afterRead) {
        LOADS.incrementAndGet();
        Item item = Item.findById(id);
        afterRead.run();
        return item == null ? null : item.price;
    }

    @Transactional
    @CacheInvalidate(cacheName = "prices")
    public void change(@CacheKey String id, Runnable write) {
        write.run();
    }

    /** Has no transaction, like a method that calls a repository or a REST client. */
    @CacheInvalidate(cacheName = "prices")
    public void around(@CacheKey String id, Runnable write) {
        write.run();
    }

    @CacheInvalidateAll(cacheName = "prices")
    public void aroundAll(Runnable write) {
        write.run();
    }

    @CacheInvalidate(cacheName = "prices")
    public CompletionStage<Void> later(@CacheKey String id, Runnable write) {
        return CompletableFuture.runAsync(write, task -> new Thread(task).start());
    }

    @CacheInvalidate(cacheName = "prices")
    @CacheResult(cacheName = "prices")
    public String put(@CacheKey String id, Runnable write) {
        write.run();
        return "new";
    }

    @CacheInvalidateAll(cacheName = "carts")
    public void refill(Runnable puts) {
        puts.run();
    }

    @CacheResult(cacheName = "pairs")
    public int pair(String id, String[] sizes) {
        return LOADS.incrementAndGet();
    }

    @CacheInvalidate(cacheName = "pairs")
    public void dropPair(String id, String[] sizes) {}

    @CacheResult(cacheName = "all")
    public int all() {
        return LOADS.incrementAndGet();
    }

    @CacheResult(cacheName = "own")
    public int own() {
        return LOADS.incrementAndGet();
    }

    @CacheInvalidate(cacheName = "all")
    @CacheInvalidate(cacheName = "own")
    @CacheInvalidateAll(cacheName = "pairs")
    public void dropAll() {}

    /** Only this declaration allows the class of its result. */
    @CacheResult(cacheName = "files")
    public File file() {
        return new File("tea");
    }

    @CacheResult(cacheName = "brief")
    public int brief() {
        return LOADS.incrementAndGet();
    }

    @CacheResult(cacheName = "locked", lockTimeout = 200)
    public int locked(@CacheKey String id, Runnable body) {
        body.run();
        return LOADS.incrementAndGet();
    }

    @CacheResult(cacheName = "locked", lockTimeout = 200)
    public Uni<String> attempts(@CacheKey String id, Iterator<Uni<String>> attempts) {
        return attempts.next();
    }

    @CacheResult(cacheName = "async")
    public Uni<String> async(@CacheKey String id, CompletionStage<?> end) {
        var value = LOADS.incrementAndGet() + "/" + tenant.describe();
        return Uni.createFrom().completionStage(end).replaceWith(value);
    }

    @CacheInvalidate(cacheName = "async")
    public Uni<Void> dropAsync(String id) {
        return Uni.createFrom().voidItem();
    }

    @CacheInvalidate(cacheName = "async")
    public Uni<Void> dropOnWorker(String id) {
        return Uni.createFrom().voidItem().runSubscriptionOn(Infrastructure.getDefaultWorkerPool());
    }

    @CacheInvalidate(cacheName = "async")
    @CacheResult(cacheName = "async")
    public Uni<String> putOnWorker(String id) {
        return Uni.createFrom().item("done").runSubscriptionOn(Infrastructure.getDefaultWorkerPool());
    }

    @CacheInvalidate(cacheName = "own")
    @CacheResult(cacheName = "own")
    public Uni<String> putIntoCaffeineOnWorker(String id) {
        return Uni.createFrom().item("done").runSubscriptionOn(Infrastructure.getDefaultWorkerPool());
    }

    /** The build warns of this method. */
    @CacheInvalidate(cacheName = "async")
    public Future<?> dropUnseen(String id) {
        return new CompletableFuture<>();
    }
}
