package io.concord.core.command;

import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import io.concord.core.format.Format;
import io.concord.core.format.FormatException;
import io.concord.core.format.FormatVersions;
import io.concord.core.operation.Invalidation;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Reply;
import io.concord.core.wire.EntryFormat;
import io.concord.core.wire.Messages;
import java.util.Optional;

/**
 * The binary format of a reply, which the member that applied a command sends to the member that submitted it. Version 2:
 *
 * <pre>
 * u8       format version: 2
 * outcome  tag, revision and the fields of its type, see {@link OutcomeFormat}
 * u8       flags, the sum of: 1 replayed, 2 invalidation (only from format level 4 on)
 *          if flagged: i64 stamp, optional string namespace
 * </pre>
 */
public final class ReplyCodec {
    private static final String FORMAT = Format.REPLY.text();
    private static final int REPLAYED = 1;
    private static final int INVALIDATION = 2;

    private ReplyCodec() {}

    /** Encodes a reply in the newest version of this release. Only for replies that stay within the process. */
    public static byte[] encode(Reply reply) {
        return encode(reply, FormatVersions.CURRENT.newest(Format.REPLY));
    }

    /** Encodes a reply in a version that the receiver can read, see {@link FormatVersions}. */
    public static byte[] encode(Reply reply, int version) {
        return write(new ByteWriter().u8(version), reply).toByteArray();
    }

    /** Writes a reply without the format version. */
    public static ByteWriter write(ByteWriter out, Reply reply) {
        OutcomeFormat.write(out, reply.outcome())
                .u8((reply.replayed() ? REPLAYED : 0) | (reply.invalidation().isPresent() ? INVALIDATION : 0));
        reply.invalidation()
                .ifPresent(invalidation -> EntryFormat.writeOptional(
                        out.i64(invalidation.stamp()), invalidation.namespace(), EntryFormat::writeNamespace));
        return out;
    }

    /** Reads the part of a reply that follows its outcome. */
    public static Reply readAfter(Outcome outcome, ByteReader in) {
        int flags = in.u8();
        if (flags > (REPLAYED | INVALIDATION)) {
            throw FormatException.unknownTag(FORMAT, flags);
        }
        return new Reply(
                outcome,
                (flags & REPLAYED) != 0,
                (flags & INVALIDATION) == 0
                        ? Optional.empty()
                        : Optional.of(
                                new Invalidation(in.i64(), EntryFormat.readOptional(in, EntryFormat::readNamespace))));
    }

    /**
     * Decodes a reply.
     *
     * @throws FormatException if the bytes are not exactly one reply of a known version
     */
    public static Reply decode(byte[] bytes) {
        return decode(bytes, FormatVersions.CURRENT);
    }

    /** Decodes a reply like a release that knows these format versions. */
    public static Reply decode(byte[] bytes, FormatVersions known) {
        var in = new ByteReader(FORMAT, bytes);
        in.version(known, Format.REPLY);
        return Messages.read(in, rest -> readAfter(OutcomeFormat.read(rest), rest), "reply holds an invalid value");
    }
}
