package io.concord.spring.comparison;

import io.concord.spring.Container;
import io.concord.spring.comparison.Program.Call;
import io.concord.spring.comparison.Program.Filler;
import io.concord.spring.comparison.Program.Request;
import io.concord.spring.comparison.Program.Transaction;
import io.concord.spring.comparison.overlap.Fleet;
import io.concord.spring.comparison.overlap.Query;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Runs a program in one application, on a database of its own, and notes what each caller sees. */
final class Run {
    static final String HIT = "did not run";

    /** A row with a lower fate gives an exception or null. */
    private static final int FIRST_VALUE = 5;

    /**
     * @param result the description of the value or exception
     * @param thrown whether the call itself threw, and not its future or publisher
     * @param thread where the method ran, and whether it had a transaction
     * @param rollbackOnly whether a transaction that the container has begun can no longer commit after the call
     */
    record Seen(Request request, Call call, String result, boolean thrown, String thread, boolean rollbackOnly) {
        boolean failed() {
            return result.startsWith("failed");
        }

        @Override
        public String toString() {
            return "(" + thread + (thrown ? ", thrown) " : ") ") + result;
        }
    }

    private record Uncommitted(Map<Integer, Long> rows, int id, long row) implements Container.Resource {
        @Override
        public void commit() {
            rows.put(id, row);
        }
    }

    private final Map<Integer, Long> rows = new ConcurrentHashMap<>();
    private final List<Seen> seen = new ArrayList<>();
    private final Application application;
    private final Container container;
    private final Program program;
    private final boolean sharesValues;
    private final AtomicInteger loads = new AtomicInteger();

    /** @param sharesValues whether callers must leave results unchanged */
    Run(Application application, Program program, boolean sharesValues) {
        this.application = application;
        this.container = application.container;
        this.program = program;
        this.sharesValues = sharesValues;
    }

    CompletableFuture<List<Seen>> start() {
        return start(ofRequest -> {});
    }

    /** @param afterRequest gets the calls of each request when it has ended */
    CompletableFuture<List<Seen>> start(Consumer<List<Seen>> afterRequest) {
        return CompletableFuture.supplyAsync(
                () -> {
                    for (var request : program.requests()) {
                        int before = seen.size();
                        serve(request);
                        afterRequest.accept(seen.subList(before, seen.size()));
                    }
                    return seen;
                },
                application.caller);
    }

    /** Returns a step for the end of each request, which waits until the write intents of the fleet's writer have ended. */
    static Consumer<List<Seen>> awaitingWriterOf(Fleet fleet) {
        return calls -> {
            if (calls.get(0).request().instance() == Fleet.WRITER) {
                fleet.awaitMessagesOfWriter();
            }
        };
    }

    /** Returns how many reads have run their method for a result that every kind of method caches. */
    int loads() {
        return loads.get();
    }

    private void serve(Request request) {
        var spring = new TransactionTemplate(application.transactions);
        spring.setReadOnly(request.transaction() == Transaction.SPRING_READ_ONLY);
        Consumer<Call> noting = call -> seen.add(call(request, request.instance(), call));
        switch (request.transaction()) {
            case NONE -> request.calls().forEach(noting);
            case SPRING, SPRING_READ_ONLY ->
                spring.executeWithoutResult(status -> {
                    request.calls().forEach(noting);
                    if (!mayCommit(request)) {
                        status.setRollbackOnly();
                    }
                });
            case CONTAINER, CONTAINER_AROUND_SPRING -> {
                container.begin();
                request.calls()
                        .forEach(
                                request.transaction() == Transaction.CONTAINER
                                        ? noting
                                        : call -> spring.executeWithoutResult(status -> noting.accept(call)));
                if (mayCommit(request)) {
                    container.commit();
                } else {
                    container.rollback();
                }
            }
        }
    }

    /** Lets another caller read first. Its result is not compared: with any cache, it may be the old or the new row. */
    private boolean mayCommit(Request request) {
        CompletableFuture.runAsync(
                        () -> call(request, request.instance() + 1, request.meanwhile()), application.otherCaller)
                .join();
        return commits(request, seen);
    }

    static boolean commits(Request request, List<Seen> seen) {
        return request.commits() && seen.stream().noneMatch(one -> one.request() == request && one.failed());
    }

    private Seen call(Request request, int instance, Call call) {
        var thread = new AtomicReference<>(HIT);
        var returned = new CompletableFuture<Boolean>();
        var key = program.keyOf(call);
        String result;
        boolean thrown = true;
        try {
            Callable<?> method = () -> {
                fillIn(Filler.METHOD, key, call);
                thread.set(Thread.currentThread().getName() + (inTransaction() ? " in a transaction" : ""));
                if (call.careless() && !sharesValues && call.method().caching().reads()) {
                    Graphs.spoil(key);
                }
                countLoad(request, call);
                return body(call, returned);
            };
            var answer = application.invoke(
                    instance, call, key, new Application.Advised(() -> fillIn(Filler.ASPECT, key, call), method));
            thrown = false;
            var pending = subscribe(answer);
            returned.complete(true);
            var value = pending.get(30, TimeUnit.SECONDS);
            result = Description.of(value);
            if (call.careless() && !sharesValues) {
                Graphs.spoil(value);
                Graphs.spoil(key);
            }
        } catch (InvocationTargetException | ExecutionException e) {
            result = "failed with " + e.getCause();
        } catch (ReflectiveOperationException | InterruptedException | TimeoutException e) {
            throw new AssertionError(call + " of " + request, e);
        }
        boolean rollbackOnly = request.transaction().compareTo(Transaction.CONTAINER) >= 0
                && inTransaction()
                && container.getRollbackOnly();
        return new Seen(request, call, result, thrown, String.valueOf(thread.get()), rollbackOnly);
    }

    private void fillIn(Filler place, Object key, Call call) {
        if (place == program.filler() && key instanceof Query query) {
            query.ownedBy(call.user());
        }
    }

    /** Leaves out the read of a row that another instance is just updating: it may come before or after the eviction. */
    private void countLoad(Request request, Call call) {
        var first = request.calls().get(0);
        var caching = first.method().caching();
        boolean races = call == request.meanwhile()
                && !caching.reads()
                && (call.id() == first.id() || caching == Signature.Caching.CLEAR);
        if (call.method().caching().reads() && !call.refreshes() && !races && fate(select(call.id())) >= FIRST_VALUE) {
            loads.incrementAndGet();
        }
    }

    private static int fate(long row) {
        return Math.floorMod(row, 20);
    }

    static CompletableFuture<?> subscribe(@Nullable Object answer) {
        if (answer instanceof Flux<?> flux) {
            return flux.collectList().toFuture();
        }
        if (answer instanceof Mono<?> mono) {
            return mono.toFuture();
        }
        return answer instanceof CompletionStage<?> stage
                ? stage.toCompletableFuture()
                : CompletableFuture.completedFuture(answer);
    }

    /** The row alone decides between a value, null and three ways to fail. An update that fails changes nothing. */
    private @Nullable Object body(Call call, CompletableFuture<?> returned) throws IOException {
        boolean reads = call.method().caching().reads();
        long row = reads ? select(call.id()) : call.row();
        int fate = fate(row);
        if (fate == 0) {
            throw new IOException("row " + row);
        }
        if (fate == 1) {
            throw new IllegalStateException("row " + row);
        }

        if (!reads && fate != 2) {
            update(call.id(), row);
        }
        Supplier<Optional<Object>> value = () -> {
            if (fate == 2) {
                throw new IllegalArgumentException("row " + row);
            }
            return fate < FIRST_VALUE ? Optional.empty() : Optional.of(result(call, row));
        };
        Supplier<CompletableFuture<Object>> future = () -> (call.late()
                        ? returned.thenApplyAsync(done -> value.get(), application.driver)
                        : CompletableFuture.supplyAsync(value, Runnable::run))
                .thenApply(found -> found.orElse(null));
        return switch (call.method().returns()) {
            case OBJECT, GENERIC -> value.get().orElse(null);
            case LIST -> new ArrayList<>(value.get().stream().toList());
            case OPTIONAL -> value.get();
            case FUTURE, STAGE -> future.get();
            case MONO -> Mono.fromFuture(future);
            case FLUX -> Mono.fromFuture(future).flatMapMany(found -> Flux.just(found, row));
        };
    }

    private Object result(Call call, long row) {
        var graph = Graphs.of(row, program.unusualValues());
        return program.filler() == Filler.NONE ? graph : new Graphs.Pair(call.user(), graph);
    }

    private boolean inTransaction() {
        return container.getTransactionKey() != null;
    }

    private long select(int id) {
        return inTransaction() && container.getResource(id) instanceof Uncommitted own
                ? own.row()
                : rows.getOrDefault(id, program.firstRow() + id);
    }

    private void update(int id, long row) {
        if (inTransaction()) {
            container.putResource(id, new Uncommitted(rows, id, row));
        } else {
            rows.put(id, row);
        }
    }
}
