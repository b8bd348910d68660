package io.concord.cli.store;

import io.concord.cli.remote.ReasonOption;
import io.concord.transport.Request;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of every write, for {@code @Mixin}. An undo, import, copy or move has only these, because it takes no fence. */
public final class EditOptions {
    @Option(
            names = "--request-id",
            paramLabel = "ID",
            description = {
                "Id of this write. If it is sent again with the same id, it is applied only once (default: a new id).",
                "'concord request ID' shows its outcome."
            })
    private @Nullable String id;

    @Mixin
    private ReasonOption reason = new ReasonOption();

    /** Returns the write with these options; without an id, the write keeps its own. */
    public Request on(Request request) {
        return reason.on(id == null ? request : request.named(WriteOptions.checked(id)));
    }
}
