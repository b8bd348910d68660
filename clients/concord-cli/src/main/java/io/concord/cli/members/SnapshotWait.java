package io.concord.cli.members;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.remote.AccessOptions;
import io.concord.core.protocol.Durations;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.ProblemReason;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import jakarta.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * Asks one node for a snapshot, and waits until it is on disk. A node ends each request after some seconds. The next request joins
 * the snapshot under way, so it follows without a pause.
 *
 * @param isLimited whether the timeout ends the whole wait, and not only the first request
 * @param progress receives the time so far
 */
record SnapshotWait(AccessOptions options, URI endpoint, boolean isLimited, Consumer<Duration> progress) {
    private static final Request SNAPSHOT = Request.post(Routes.CLUSTER_SNAPSHOT);

    /** More than the default of {@code concord.request.timeout-millis-max}. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(70);

    /** Returns the node's answer. After an indeterminate {@link CommandFailure}, the node may still finish the snapshot. */
    JsonObject await() {
        var cluster = options.cluster();
        var timeout = cluster.access().timeout();
        var begin = Instant.now();
        try {
            return cluster.sendTo(endpoint, SNAPSHOT).json();
        } catch (CommandFailure e) {
            // The node's own timeout may be longer than that of the command.
            boolean isSlow = !isLimited && Instant.now().isAfter(begin.plus(timeout.dividedBy(2)));
            if (e.exitCode() != ExitCodes.INDETERMINATE || !(e.is(ProblemReason.SNAPSHOT_UNDER_WAY) || isSlow)) {
                throw e;
            }
            return join(begin, timeout);
        }
    }

    private JsonObject join(Instant begin, Duration timeout) {
        while (true) {
            var waited = Duration.between(begin, Instant.now());
            var limit = isLimited ? timeout.minus(waited) : SILENCE_MAX;
            if (limit.isNegative()) {
                throw CommandFailure.indeterminate("it was not finished within " + Durations.text(timeout));
            }
            progress.accept(waited);
            try {
                // A retry after a failed snapshot would begin another one, without end.
                return options.cluster().sendOnce(endpoint, SNAPSHOT, limit).json();
            } catch (CommandFailure e) {
                if (!e.is(ProblemReason.SNAPSHOT_UNDER_WAY)) {
                    throw e.is(ErrorCode.UNAVAILABLE)
                            ? e
                            : CommandFailure.indeterminate(String.valueOf(e.getMessage()));
                }
            }
        }
    }
}
