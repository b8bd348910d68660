package io.concord.jcache;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** The state of a cache, open or closed, and the resources to release when it closes. */
final class CacheLifeCycle {
    private static final System.Logger LOG = System.getLogger(CacheLifeCycle.class.getName());

    private final String name;
    private final List<AutoCloseable> resources;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** @param resources are released in this order */
    CacheLifeCycle(String name, List<AutoCloseable> resources) {
        this.name = name;
        this.resources = List.copyOf(resources);
    }

    boolean isClosed() {
        return closed.get();
    }

    void requireOpen() {
        if (closed.get()) {
            throw new IllegalStateException("cache '" + name + "' is closed");
        }
    }

    /** Closes the cache and releases all resources, even if one of them throws. Later calls do nothing. */
    void close() {
        if (closed.compareAndSet(false, true)) {
            resources.forEach(this::release);
        }
    }

    // Justification: application code may throw anything, and the remaining resources must still be closed.
    @SuppressWarnings("CatchingUnchecked")
    private void release(AutoCloseable resource) {
        try {
            resource.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Exception | Error e) {
            LOG.log(System.Logger.Level.WARNING, "cache '" + name + "': " + resource + " failed to close", e);
        }
    }
}
