package shop;

import archive.OldBook;
import io.concord.jcache.api.ConcordCache;
import io.concord.quarkus.runtime.Caches;
import io.quarkus.arc.Arc;
import io.quarkus.cache.Cache;
import io.quarkus.cache.CacheName;
import io.quarkus.cache.CaffeineCache;
import io.quarkus.hibernate.orm.PersistenceUnit;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.qute.Template;
import io.quarkus.runtime.ExecutorRecorder;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Inject;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.eclipse.microprofile.config.ConfigProvider;
import org.hibernate.SessionFactory;
import org.jboss.resteasy.reactive.RestQuery;

/** The steps of the tests. Each write sets the price "new". */
@Path("/")
public class Api {
    private static final Runnable NOTHING = () -> {};

    @Inject
    Prices prices;

    @Inject
    Catalog catalog;

    @Inject
    Template section;

    @Inject
    Tenant tenant;

    @Inject
    TransactionSynchronizationRegistry registry;

    @Inject
    SessionFactory sessions;

    @Inject
    @PersistenceUnit("archive")
    SessionFactory archived;

    @CacheName("carts")
    Cache carts;

    public record Price(String price) {}

    @GET
    @Path("read/{step}")
    public String read(String step, @RestQuery String id, @RestQuery String v, @RestQuery String gate) {
        Runnable stop = () -> Gates.arrive(gate).join();
        Supplier<String> late = () -> {
            Item.findById(id);
            stop.run();
            return prices.of(id, NOTHING);
        };
        tenant.name(v);
        return ""
                + switch (step) {
                    case "loads" -> Prices.LOADS.get();
                    case "price" -> prices.of(id, stop);
                    case "item" -> catalog.item(id).price;
                    case "session" -> late.get();
                    case "snapshot" -> QuarkusTransaction.requiringNew().call(late::get);
                    case "rollback" -> {
                        QuarkusTransaction.begin();
                        prices.change(id, () -> setPrice(id));
                        var own = prices.of(id, NOTHING);
                        QuarkusTransaction.rollback();
                        yield own;
                    }
                    case "pair" -> prices.pair(id, new String[] {v});
                    case "all" -> prices.all();
                    case "own" -> prices.own();
                    case "brief" -> prices.brief();
                    case "locked" -> prices.locked(id, stop);
                    case "awaited" ->
                        prices.async(id, Gates.arrive(gate)).await().indefinitely();
                    case "cart" ->
                        Optional.ofNullable(carts.as(CaffeineCache.class).<Price>getIfPresent(id))
                                .map(found -> found.join().price())
                                .orElse("absent");
                    case "file" -> carts.as(CaffeineCache.class).<File>getIfPresent(id).join();
                    case "carts" -> carts.as(CaffeineCache.class).keySet();
                    case "config" ->
                        ConfigProvider.getConfig()
                                .getOptionalValue(id, String.class)
                                .orElse("none");
                    case "book" -> Book.<Book>findById(id).price;
                    case "old-book" -> OldBook.<OldBook>findById(id).price;
                    case "query" ->
                        Book.find("id", id)
                                .withHint("org.hibernate.cacheable", true)
                                .project(Price.class)
                                .firstResult()
                                .price();
                    case "statements" ->
                        sessions.getStatistics().getPrepareStatementCount()
                                + archived.getStatistics().getPrepareStatementCount();
                    case "section" -> section.data("id", id).data("v", v).render();
                    case "idle" ->
                        Caches.ofApplication().manager().getCache(v).unwrap(ConcordCache.class).effectiveSettings().get("time-to-idle");
                    case "rate" -> hitsInOneSecond();
                    default -> throw new NotFoundException(step);
                };
    }

    @GET
    @Path("write/{step}")
    public String write(String step, @RestQuery String id, @RestQuery String v, @RestQuery String gate) {
        Runnable write = () -> {
            Gates.arrive(gate).join();
            QuarkusTransaction.joiningExisting().run(() -> setPrice(id));
        };
        Runnable put =
                () -> carts.as(CaffeineCache.class).put(id, Gates.arrive(gate).thenApply(open -> new Price("new")));
        var transaction = QuarkusTransaction.requiringNew();
        switch (step) {
            case "item" -> catalog.change(id, v);
            case "transactional" -> prices.change(id, write);
            case "around" -> prices.around(id, write);
            case "around-all" -> prices.aroundAll(write);
            case "later" -> prices.later(id, write).toCompletableFuture().join();
            case "failing" ->
                prices.later(id, () -> {
                            write.run();
                            throw new IllegalStateException();
                        })
                        .exceptionally(failure -> null)
                        .toCompletableFuture()
                        .join();
            case "put" -> prices.put(id, write);
            case "put-in-transaction" -> transaction.run(() -> prices.put(id, write));
            case "outer" ->
                transaction.run(() -> {
                    prices.change(id, NOTHING);
                    write.run();
                });
            case "and-read" -> {
                prices.change(id, write);
                prices.of(id, NOTHING);
                prices.of(id, NOTHING);
            }
            case "crash" ->
                prices.change(id, () -> {
                    write.run();
                    registry.registerInterposedSynchronization(new Halt(registry));
                });
            case "uncached" -> write.run();
            case "interrupted" -> {
                prices.around(id, Thread.currentThread()::interrupt);
                return "interrupted " + Thread.interrupted();
            }
            case "pair" -> prices.dropPair(id, new String[] {v});
            case "all" -> prices.dropAll();
            case "file" -> carts.as(CaffeineCache.class).put(id, CompletableFuture.completedFuture(prices.file()));
            case "cart" -> put.run();
            case "at-shutdown" ->
                ExecutorRecorder.getCurrent().execute(() -> {
                    awaitEndOfContainer();
                    carts.invalidate(id).await().indefinitely();
                });
            case "until-shutdown" ->
                ExecutorRecorder.getCurrent().execute(() -> prices.around(id, () -> {
                    Gates.arrive(gate);
                    awaitEndOfContainer();
                }));
            case "refill" -> prices.refill(put);
            case "cart-if" -> carts.invalidateIf(id::equals).await().indefinitely();
            case "book" -> transaction.run(() -> Book.<Book>findById(id).price = "new");
            case "old-book" -> transaction.run(() -> OldBook.<OldBook>findById(id).price = "new");
            case "books" -> transaction.run(() -> Book.update("price = 'new' where id = ?1", id));
            default -> throw new NotFoundException(step);
        }
        return "done";
    }

    /** Quarkus awaits its workers after the end of its container. */
    private static void awaitEndOfContainer() {
        while (Arc.container() != null) {
            LockSupport.parkNanos(10_000_000);
        }
    }

    /** Runs on the event loop. Appends the tenant and the thread that the caller has afterwards. */
    @GET
    @Path("uni/{step}")
    public Uni<String> uni(String step, @RestQuery String id, @RestQuery String v, @RestQuery String gate) {
        tenant.name(v);
        var open = Gates.arrive(gate);
        Uni<String> result = switch (step) {
            case "get" -> prices.async(id, open);
            case "fail" ->
                prices.async(id, CompletableFuture.failedFuture(new IllegalStateException("failed")))
                        .onFailure()
                        .recoverWithItem(Throwable::getMessage);
            case "cancel" ->
                prices.async(id, open).ifNoItem().after(Duration.ofMillis(50)).recoverWithItem("cancelled");
            case "hanging" ->
                prices.attempts(
                        id,
                        List.of(
                                        Uni.createFrom().<String>nothing(),
                                        Uni.createFrom().item("second"))
                                .iterator());
            case "drop-on-worker" -> prices.dropOnWorker(id).replaceWith("done");
            case "put-on-worker" -> prices.putOnWorker(id);
            case "put-into-caffeine-on-worker" -> prices.putIntoCaffeineOnWorker(id);
            case "drop" -> prices.dropAsync(id).replaceWith("done");
            default -> throw new NotFoundException(step);
        };
        return result.map(value -> value + " " + tenant.describe());
    }

    private static void setPrice(String id) {
        Item.<Item>findById(id).price = "new";
    }

    private long hitsInOneSecond() {
        var ids = IntStream.range(0, 1_000).mapToObj(number -> "item-" + number).toList();
        ids.forEach(catalog::item);
        long hits = 0;
        for (long start = System.nanoTime(); System.nanoTime() - start < 1_000_000_000; hits += ids.size()) {
            ids.forEach(catalog::item);
        }
        return hits;
    }

    /** Kills the JVM after the commit. It registers itself again, so that it precedes all other callbacks. */
    record Halt(TransactionSynchronizationRegistry registry) implements Synchronization {
        @Override
        public void beforeCompletion() {
            if (registry != null) {
                registry.registerInterposedSynchronization(new Halt(null));
            }
        }

        @Override
        public void afterCompletion(int status) {
            Runtime.getRuntime().halt(9);
        }
    }
}
