package io.concord.core.command;

import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import io.concord.core.format.Format;
import io.concord.core.format.FormatException;
import io.concord.core.format.FormatVersions;
import io.concord.core.model.InvalidValueException;
import io.concord.core.operation.Reply;

/**
 * The binary format of a reply, which the member that applied a command sends to the member that submitted it. Version 2:
 *
 * <pre>
 * u8       format version: 2
 * outcome  tag, revision and the fields of its type, see {@link OutcomeFormat}
 * u8       replayed: 0 or 1
 * </pre>
 */
public final class ReplyCodec {
    private static final String FORMAT = Format.REPLY.text();

    private ReplyCodec() {}

    /** Encodes a reply in the newest version of this release. Only for replies that stay within the process. */
    public static byte[] encode(Reply reply) {
        return encode(reply, FormatVersions.CURRENT.newest(Format.REPLY));
    }

    /** Encodes a reply in a version that the receiver can read, see {@link FormatVersions}. */
    public static byte[] encode(Reply reply, int version) {
        var out = new ByteWriter().u8(version);
        return OutcomeFormat.write(out, reply.outcome()).bool(reply.replayed()).toByteArray();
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
        try {
            var reply = new Reply(OutcomeFormat.read(in), in.bool());
            in.expectEnd();
            return reply;
        } catch (InvalidValueException e) {
            throw new FormatException("reply holds an invalid value: " + e.getMessage(), e);
        }
    }
}
