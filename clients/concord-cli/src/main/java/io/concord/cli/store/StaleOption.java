package io.concord.cli.store;

import io.concord.core.protocol.QueryParameters;
import io.concord.transport.Request;
import picocli.CommandLine.Option;

/** The option for reads that are answered even if there is no leader, for {@code @Mixin}. */
public final class StaleOption {
    @Option(
            names = "--stale",
            description = "Read from the node that is asked, also without a leader. The result can be old.")
    private boolean stale;

    public Request on(Request request) {
        return stale ? request.with(QueryParameters.CONSISTENCY, "stale") : request;
    }
}
