package io.concord.embedded;

import io.concord.client.Concord;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/**
 * The time in which a class with {@link ConcordTest} runs, as its thread and the threads that it starts see it. Clients and Spring
 * find the store here, so that no system property is needed.
 */
final class TestScope implements AutoCloseable {
    // Justification: the code that asks has no other connection to the test.
    private static final InheritableThreadLocal<TestScope> CURRENT = new InheritableThreadLocal<>();

    /** The open scopes of all threads, the newest first. */
    private static final Deque<TestScope> OPEN = new ConcurrentLinkedDeque<>();

    private final List<String> entries;
    private final boolean isSpring;
    private final @Nullable TestScope outer;

    // Guarded by this.
    private final List<EmbeddedConcord> owned = new ArrayList<>();
    private final List<Concord> ofNextInstance = new ArrayList<>();
    private final IdentityHashMap<Object, List<Concord>> ofInstances = new IdentityHashMap<>();
    private @Nullable EmbeddedConcord store;
    private @Nullable EmbeddedConcord marked;
    private @Nullable AutoCloseable mark;

    private volatile boolean closed;

    /** Begins a scope on this thread. */
    TestScope(List<String> entries, boolean isSpring) {
        this.entries = entries;
        this.isSpring = isSpring;
        this.outer = current().orElse(null);
        CURRENT.set(this);
        OPEN.push(this);
    }

    /** Returns the scope of this thread. A thread of a pool may have inherited one that has ended. */
    static Optional<TestScope> current() {
        return Optional.ofNullable(CURRENT.get()).filter(scope -> !scope.closed);
    }

    /** Returns the scope of this thread, or else the newest one: a test can use a pool whose threads it has not started. */
    static Optional<TestScope> nearest() {
        return current().or(() -> Optional.ofNullable(OPEN.peek()));
    }

    /** Starts a store with the entries of {@link ConcordTest#entries}. */
    static EmbeddedConcord startStore(List<String> entries) {
        var started = EmbeddedConcord.start();
        try {
            entries.forEach(entry -> load(started, entry));
            return started;
        } catch (RuntimeException e) {
            started.close();
            throw e;
        }
    }

    private static void load(EmbeddedConcord into, String entry) {
        int end = entry.indexOf('=');
        if (end < 1) {
            throw new IllegalArgumentException("the entry '" + entry + "' of @ConcordTest is not key=value");
        }
        into.put(entry.substring(0, end), entry.substring(end + 1));
    }

    /** Returns whether Spring's test framework starts the application, whose context then has the store. */
    boolean isSpring() {
        return isSpring;
    }

    /** Returns the store, and starts it at the first call. With Spring it is empty until the application starts. */
    synchronized Optional<EmbeddedConcord> store() {
        if (store == null && !isSpring) {
            startNew();
        }
        return Optional.ofNullable(store);
    }

    /** Returns the store for a client. Before Spring's application starts, that is a separate one. */
    synchronized EmbeddedConcord storeOrNew() {
        return store().orElseGet(this::startNew);
    }

    /** Starts another store for this scope. The scope closes it, unless {@link #use} is called for it. */
    synchronized EmbeddedConcord startNew() {
        var started = startStore(entries);
        owned.add(started);
        store = started;
        return started;
    }

    /** Uses the store of an application context, which may outlast this scope. */
    synchronized void use(EmbeddedConcord ofContext) {
        owned.remove(ofContext);
        store = ofContext;
    }

    /** Marks the state with which the next test begins, unless that was done for this store. */
    synchronized void markOnce(EmbeddedConcord current) {
        if (mark == null || marked != current) {
            marked = current;
            mark = current.mark(isSpring);
        }
    }

    /** Returns what brings back the marked state, and forgets it. */
    synchronized Optional<AutoCloseable> takeMark() {
        var taken = Optional.ofNullable(mark);
        mark = null;
        return taken;
    }

    /** Notes a client that the constructor of a test class gets. */
    synchronized void addToNextInstance(Concord client) {
        ofNextInstance.add(client);
    }

    synchronized void constructed(Object instance) {
        ofInstances.put(instance, List.copyOf(ofNextInstance));
        ofNextInstance.clear();
    }

    synchronized void closeClientsOf(Object instance) {
        Optional.ofNullable(ofInstances.remove(instance)).ifPresent(clients -> clients.forEach(Concord::close));
    }

    @Override
    public synchronized void close() {
        closed = true;
        OPEN.remove(this);
        if (CURRENT.get() == this) {
            CURRENT.set(outer);
        }
        owned.forEach(EmbeddedConcord::close);
    }
}
