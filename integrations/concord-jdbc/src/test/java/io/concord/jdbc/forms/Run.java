package io.concord.jdbc.forms;

import io.concord.jdbc.forms.Form.Trait;
import io.concord.jdbc.forms.Request.Action;
import io.concord.jdbc.forms.Request.Ending;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.springframework.cache.interceptor.SimpleKey;

/** Runs one request in one form. Other threads read only while the request waits for them, so a run is repeatable. */
final class Run {
    private static final int READS_AFTERWARDS = 3;

    final List<String> results = new ArrayList<>();
    final List<String> needlessLoads = new ArrayList<>();

    private final Setting setting;
    private final Request request;
    private final int price;
    private final Shop shop;
    private final IdealCache ideal;

    /** The product that the request reads. A creation replaces it by the new product. */
    private int id;

    /** The things that the requests of a program share. */
    record Setting(Form form, List<Shop> shops, IdealCache ideal, Executor otherThread) {}

    /** @param price differs from all earlier prices, so that a stale value cannot be right by chance */
    Run(Setting setting, Request request, int price) {
        this.setting = setting;
        this.request = request;
        this.price = price;
        this.shop = setting.shops().get(request.instance());
        this.ideal = setting.ideal();
        this.id = request.id();
    }

    void execute() {
        switch (request.action()) {
            case NOT_FOUND -> serveMiss(this::notFound);
            case DRY_RUN -> serveMiss(this::dryRun);
            case SUM -> serveMiss(this::sum);
            default -> serveChange();
        }
        Request.IDS.forEach(each -> readEverywhere("after the request", each));
    }

    private void serveMiss(Callable<Product> body) {
        shop.clearCache();
        ideal.clear();
        serve(() -> call(() -> shop.catalogue().inTransaction(() -> endMethod(body.call()))));
    }

    private Product notFound() {
        var product = read("before the rollback");
        // With preset=local alone, Concord sees no statements, so it cannot know that the transaction wrote nothing.
        ideal.drop(request.instance(), id);
        return product;
    }

    private Product dryRun() {
        shop.products().write(request.write(), id, price);
        var product = read("before the rollback");
        ideal.drop(request.instance(), id);
        return product;
    }

    private Product sum() {
        read("before the sum");
        return shop.products().sum(id, price);
    }

    private void serveChange() {
        if (request.action() != Action.EVICT_IF_FALSE) {
            // An entity is an ambiguous key, so its change may drop all values.
            boolean dropsAll = request.action() == Action.CLEAR || has(Trait.ENTITY_KEYS);
            ideal.beginChange(each -> dropsAll || (each == id && request.action() != Action.CREATE));
        }
        serve(() -> {
            call(this::change);
            ideal.endChange();
            if (storesResult()) {
                ideal.add(request.instance(), id);
            }
        });
    }

    private void serve(Runnable work) {
        Runnable whole = () -> {
            work.run();
            boolean wasDropped = !ideal.has(request.instance(), id);
            for (int count = 1; count <= READS_AFTERWARDS; count++) {
                read("in read " + count + " after the method");
            }
            if (wasDropped && has(Trait.OPEN_IN_VIEW)) {
                // The entity manager is older than the eviction, so the request may keep its load for itself.
                ideal.drop(request.instance(), id);
            }
        };
        if (has(Trait.OPEN_IN_VIEW)) {
            shop.inView(whole);
        } else {
            whole.run();
        }
    }

    private void call(Callable<Product> method) {
        try {
            var result = has(Trait.NESTED) ? shop.catalogue().inTransaction(() -> end(method.call())) : method.call();
            results.add("returned " + result);
        } catch (Exception e) {
            results.add("threw " + e);
        }
        results.add("interrupted: " + Thread.interrupted());
    }

    private Product change() throws Exception {
        var result = callAnnotated(shop.catalogue(), key(shop, id), this::write);
        if (has(Trait.NESTED)) {
            readInTransaction("in the outer transaction", true);
        }
        if (request.action() == Action.CREATE) {
            id = result.id;
        }
        return result;
    }

    private Product callAnnotated(Catalogue catalogue, Object key, Callable<Product> body) throws Exception {
        return switch (request.action()) {
            case EVICT -> evictsFirst() ? catalogue.evictFirst(key, body) : catalogue.evict(key, body);
            case EVICT_IF_TRUE, EVICT_IF_FALSE -> {
                boolean changes = request.action() == Action.EVICT_IF_TRUE;
                yield evictsFirst()
                        ? catalogue.evictFirstIf(key, changes, body)
                        : catalogue.evictIf(key, changes, body);
            }
            case CLEAR -> evictsFirst() ? catalogue.clearFirst(body) : catalogue.clear(body);
            case PUT -> catalogue.put(key, body);
            case EVICT_IF_NEWER -> catalogue.evictIfNewer(key, shop.products().find(id).version, body);
            case PUT_IF_NEWER -> catalogue.putIfNewer(key, shop.products().find(id).version, body);
            case CREATE -> has(Trait.ENTITY_KEYS) ? catalogue.createByEntity(body) : catalogue.createById(body);
            case NOT_FOUND, DRY_RUN, SUM -> throw new AssertionError(request + " has no annotated method");
        };
    }

    private Product write() throws IOException {
        var products = shop.products();
        Product result;
        // A method whose annotation has no effect must not change a cached row.
        if (request.action() == Action.CREATE || request.action() == Action.EVICT_IF_FALSE || commitsWithoutChange()) {
            result = products.addVariant(id, price);
        } else {
            products.write(request.write(), id, price);
            result = products.find(id);
        }
        // In an outer transaction, Spring evaluates keys and conditions before the commit, with any cache.
        if (has(Trait.NESTED) && request.action().needsResult() && request.action() != Action.PUT) {
            products.entities().flush();
        }
        if (has(Trait.LISTENER)) {
            shop.context().publishEvent(new Catalogue.Changed(this::listen));
        }
        readInTransaction("in the method", evictsFirst());
        return endMethod(result);
    }

    private void listen() {
        readEverywhere("in the listener", request.id());
        read("in the listener's own thread", request.instance(), request.id());
    }

    private void readInTransaction(String moment, boolean hasEvicted) {
        if (request.isRaced()) {
            readEverywhere("racing " + moment, id);
        }
        if (hasEvicted) {
            read(moment);
            if (request.isRaced()) {
                readEverywhere("racing after the writer's read " + moment, id);
            }
        }
    }

    private Product endMethod(Product result) throws IOException {
        return has(Trait.NESTED) ? result : end(result);
    }

    private Product end(Product result) throws IOException {
        switch (request.ending()) {
            case RETURN -> {}
            case INTERRUPT -> Thread.currentThread().interrupt();
            case CHECKED_EXCEPTION -> throw new IOException("no receipt");
            case ROLLBACK -> throw new NoSuchElementException("not found");
        }
        return result;
    }

    private boolean evictsFirst() {
        return has(Trait.BEFORE_INVOCATION) && !request.action().needsResult();
    }

    /** Spring neither evicts nor puts after an exception, although a checked exception commits. */
    private boolean commitsWithoutChange() {
        return request.ending() == Ending.CHECKED_EXCEPTION && !has(Trait.NESTED) && !evictsFirst();
    }

    private boolean storesResult() {
        return request.action().puts() && request.ending() != Ending.ROLLBACK && !commitsWithoutChange();
    }

    private void readEverywhere(String moment, int product) {
        Runnable reads =
                () -> IntStream.range(0, Request.INSTANCES).forEach(instance -> read(moment, instance, product));
        CompletableFuture.runAsync(reads, setting.otherThread()).join();
    }

    private Product read(String moment) {
        return read(moment, request.instance(), id);
    }

    private Product read(String moment, int instance, int product) {
        var reader = setting.shops().get(instance);
        var call = "%s, %s instance".formatted(moment, instance == request.instance() ? "own" : "other");
        boolean mayLoad = ideal.add(instance, product);
        Supplier<Product> load = () -> {
            if (!mayLoad) {
                needlessLoads.add(call + ": product " + product);
            }
            return reader.products().read(request.read(), product);
        };
        var key = key(reader, product);
        var result = switch (request.lookup()) {
            case PLAIN -> reader.catalogue().get(key, load);
            case SYNC -> reader.catalogue().getOnce(key, load);
            case TRANSACTIONAL -> reader.catalogue().getInTransaction(key, load);
        };
        results.add(call + ": " + result);
        return result;
    }

    private Object key(Shop caller, int product) {
        if (!has(Trait.ENTITY_KEYS)) {
            return product;
        }
        var entity = caller.products().find(product);
        return product == 1 ? new SimpleKey(entity, "EUR") : entity;
    }

    private boolean has(Trait trait) {
        return setting.form().has(trait);
    }
}
