package io.concord.transport;

import io.concord.transport.runtime.TransportEnvironment;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Detects that a gateway has silently dropped the open connections. It does so within the two seconds for which an instance may answer from
 * its memory. An endpoint that is silent while batches wait gets an empty batch, first in the usual way and then on a new connection. If only
 * the new connection answers, the client replaces all connections. A slow member, an outage or a failure of DNS replaces none. Thread-safe.
 */
final class SilenceWatch {
    /** Longer than the time between two renewals, so a healthy subscriber sends nothing extra. */
    private static final long SILENT_NANOS = TimeUnit.MILLISECONDS.toNanos(700);

    private static final long HEAD_START_NANOS = TimeUnit.MILLISECONDS.toNanos(150);

    /** On a slow network, the upload of a larger batch explains the silence. */
    private static final int SMALL_BYTES_MAX = 256 * 1024;

    private final Exchange usual;
    private final HttpExchange http;
    private final TransportEnvironment environment;
    private final Runnable reconnect;
    private final Map<URI, Watched> endpoints = new ConcurrentHashMap<>();

    SilenceWatch(Exchange usual, HttpExchange http, TransportEnvironment environment, Runnable reconnect) {
        this.usual = usual;
        this.http = http;
        this.environment = environment;
        this.reconnect = reconnect;
    }

    /** Like {@link Exchange#post}. */
    CompletableFuture<Answer> post(URI endpoint, Optional<String> token, Exchange.Post post) {
        var watched = endpoints.computeIfAbsent(endpoint, Watched::new);
        var sent = usual.post(endpoint, token, post);
        boolean isLarge = post.body().length > SMALL_BYTES_MAX;
        watched.began(token, isLarge);
        return sent.whenComplete((answer, never) -> watched.ended(answer instanceof Answer.Replied, isLarge));
    }

    private final class Watched {
        private final URI endpoint;

        // Guarded by this.
        private Optional<String> lastToken = Optional.empty();
        private int waiting;
        private int large;
        private long silentSinceNanos;
        private boolean hasReplied;
        private boolean isWatching;

        Watched(URI endpoint) {
            this.endpoint = endpoint;
        }

        synchronized void began(Optional<String> token, boolean isLarge) {
            lastToken = token;
            large += isLarge ? 1 : 0;
            if (waiting++ == 0) {
                silentSinceNanos = environment.now();
            }
            // The first request of a JVM is slow, and has a new connection anyway.
            if (!isWatching && hasReplied) {
                isWatching = true;
                later(SILENT_NANOS, this::watch);
            }
        }

        synchronized void ended(boolean isReply, boolean isLarge) {
            waiting--;
            large -= isLarge ? 1 : 0;
            if (isReply) {
                hasReplied = true;
                silentSinceNanos = environment.now();
            }
        }

        private void watch() {
            Optional<String> token;
            synchronized (this) {
                isWatching = waiting > 0;
                if (!isWatching) {
                    return;
                }
                long leftNanos = large > 0 ? SILENT_NANOS : silentSinceNanos + SILENT_NANOS - environment.now();
                if (leftNanos > 0) {
                    later(leftNanos, this::watch);
                    return;
                }
                token = lastToken;
            }
            compareConnections(token);
        }

        private void compareConnections(Optional<String> token) {
            var post = Exchange.Post.empty(
                    UnbatchedRequests.TIMEOUT_NANOS, usual.cluster().current());
            long received = usual.messagesFrom(endpoint);
            var onOld = usual.post(endpoint, token, post);
            onOld.whenComplete((answer, never) -> later(SILENT_NANOS, this::watch));
            Runnable judge = () -> {
                if (!onOld.isDone() && usual.messagesFrom(endpoint) <= received) {
                    reconnect.run();
                }
            };
            later(HEAD_START_NANOS, () -> {
                if (!onOld.isDone()) {
                    afterReplyOnNewConnection(token, post, judge);
                }
            });
        }

        /** A member that is slow, or has just resumed, answers in any order. So the old connection gets the same time again. */
        private void afterReplyOnNewConnection(Optional<String> token, Exchange.Post post, Runnable task) {
            long began = environment.now();
            http.postOnNewConnection(endpoint, token, post).thenAccept(answer -> {
                if (answer instanceof Answer.Replied) {
                    later(Math.max(HEAD_START_NANOS, environment.now() - began), task);
                }
            });
        }
    }

    private void later(long nanos, Runnable task) {
        environment.timer().after(nanos, () -> environment.callbacks().execute(task));
    }
}
