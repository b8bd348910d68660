package io.concord.quarkus.runtime;

import io.concord.cache.adapter.DatabaseSession;
import jakarta.enterprise.context.RequestScoped;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The session of Hibernate that a request uses outside of transactions. It keeps its entities, so a load can be as old as the session. */
@RequestScoped
public class RequestSession {
    private final DatabaseSession session = new DatabaseSession(new ConcurrentHashMap<>(), OptionalLong.empty());
    private volatile OptionalLong openedNanos = OptionalLong.empty();

    public void noteOpened() {
        openedNanos = OptionalLong.of(System.nanoTime());
    }

    OptionalLong openedNanos() {
        return openedNanos;
    }

    @Nullable DatabaseSession ifOpened() {
        return openedNanos.isPresent() ? session : null;
    }
}
