package io.concord.server.service;

import io.concord.core.state.RetainedMemory;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.Collections;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * The items of a view on their way to a caller. The writing thread holds only one item, so {@link OpenViews} can free the others
 * while that thread is blocked. For that, the request must keep no other reference to the view.
 */
public final class ViewStream<T> {
    private static final System.Logger LOG = System.getLogger(ViewStream.class.getName());

    /** Writes one item, and may block. */
    public interface Sink<T> {
        void write(T item) throws IOException;
    }

    private final OpenViews views;
    private final String name;
    private final RetainedMemory retained;
    private Iterator<T> items;
    private @Nullable String failure;

    /** @param name for messages, such as "a backup" */
    ViewStream(OpenViews views, String name, RetainedMemory retained, Iterator<T> items) {
        this.views = views;
        this.name = name;
        this.retained = retained;
        this.items = items;
    }

    /**
     * Writes all items. Call it only once.
     *
     * @throws UnavailableException if the node has ended the stream
     */
    public void writeTo(Sink<T> sink) throws IOException {
        views.openStream(retained, this::end);
        try {
            for (var item = next(); item != null; item = next()) {
                sink.write(item);
            }
        } finally {
            views.close(retained);
            release();
        }
    }

    private synchronized @Nullable T next() {
        if (failure != null) {
            throw UnavailableException.notNow(failure);
        }
        return items.hasNext() ? items.next() : null;
    }

    private synchronized void end(String reason) {
        release();
        failure = name + " was ended before it was complete: " + reason;
        LOG.log(Level.WARNING, failure);
    }

    private synchronized void release() {
        items = Collections.emptyIterator();
    }
}
