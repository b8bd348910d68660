package io.concord.cli.store;

import io.concord.cli.console.CommandFailure;
import io.concord.core.model.RequestId;
import io.concord.core.protocol.Headers;
import io.concord.transport.Request;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of every write, for {@code @Mixin}. */
final class WriteOptions {
    @Option(
            names = "--request-id",
            paramLabel = "ID",
            description = {
                "Id of this write. If it is sent again with the same id, it is applied only once (default: a new id).",
                "'concord request ID' shows its outcome."
            })
    private @Nullable String id;

    @Option(
            names = "--fence",
            paramLabel = "FENCE",
            description =
                    "Refuse the write unless this lock is held. In a command of 'concord lock': \"$CONCORD_FENCE\".")
    private @Nullable String fence;

    /** Returns the write with these options; without an id, the write keeps its own. */
    Request on(Request request) {
        var named = id == null ? request : request.named(checked(id));
        return fence == null ? named : named.withHeader(Headers.FENCE, fence);
    }

    /** Returns the id if it has a valid form, and refuses it otherwise. */
    static String checked(String id) {
        try {
            return new RequestId(id).text();
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(String.valueOf(e.getMessage()));
        }
    }
}
