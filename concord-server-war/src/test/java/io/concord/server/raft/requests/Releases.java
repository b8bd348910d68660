package io.concord.server.raft.requests;

import io.concord.core.command.Command;
import io.concord.core.command.CommandCodec;
import io.concord.core.command.Origin;
import io.concord.core.format.Format;
import io.concord.core.format.FormatException;
import io.concord.core.format.FormatLevel;
import io.concord.core.format.FormatVersions;
import io.concord.core.operation.DataOperation;
import io.concord.server.TestWrites;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Two releases for tests. The older one reads only level 1. The newer one imitates a level 2 that changes more than the real one:
 * besides commands and snapshots, it has a new version of every other format, and it introduces the touch operation.
 */
public final class Releases {
    private static final Map<Format, Integer> FIRST = FormatVersions.CURRENT.versionsAt(FormatLevel.FIRST);
    private static final FormatVersions ONE_LEVEL = new FormatVersions(List.of(FIRST));
    private static final FormatVersions TWO_LEVELS = new FormatVersions(List.of(
            FIRST,
            FIRST.entrySet().stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, versions -> versions.getValue() + 1))));

    public static final Formats OLD = new Formats(ONE_LEVEL, operation -> 1, Releases::decodeAsBefore);
    public static final Formats NEW = new Formats(
            TWO_LEVELS,
            operation -> operation instanceof DataOperation.Touch ? 2 : 1,
            bytes -> CommandCodec.decode(bytes, TWO_LEVELS));

    private Releases() {}

    /** Returns a command that only the newer release has. */
    public static Command.Write touch(String key, String requestId) {
        var put = TestWrites.put(key, "", requestId);
        var step = (DataOperation.Put) put.operation();
        return new Command.Write(
                new Origin(put.origin().author(), put.origin().requestId(), 1_000, 1_000),
                Command.Write.NO_DEADLINE,
                new DataOperation.Touch(step.at(), step.precondition(), step.expiry()));
    }

    /** Decodes commands like a release without the touch operation. */
    private static Command decodeAsBefore(byte[] bytes) {
        var command = CommandCodec.decode(bytes, ONE_LEVEL);
        if (command instanceof Command.Write write
                && write.operation() instanceof DataOperation.Touch
                && write.origin().requestId().text().startsWith("touch")) {
            throw FormatException.unknownTag("command", 99);
        }
        return command;
    }
}
