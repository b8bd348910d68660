package io.concord.core.protocol.batch;

import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import io.concord.core.format.FormatException;
import io.concord.core.model.InvalidValueException;
import io.concord.core.operation.Reply;
import io.concord.core.wire.Messages;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The binary format of a batch request and its response. Numbers are big-endian; a string is a u16 length and UTF-8; bytes are an
 * i32 length and the bytes. Version 1:
 *
 * <pre>
 * u8      format version: 1
 * u8      1 request, 2 response; 129 and 130 the same with a stamp
 *
 * request:
 *   u16          count, then that many operations, see {@link OperationFormat}
 *
 * response:
 *   i64          the cluster's time, ms
 *   u16          count, then that many replies: an outcome, see {@link OutcomeFormat}, and bool replayed
 *   i64          only with 130: the stamp, not 0
 * </pre>
 *
 * <p>Each batch has exactly one encoding, and no bytes may follow it. Golden files in the tests protect the layout.
 */
public final class BatchCodec {
    /** The content type of requests and responses. */
    public static final String MEDIA_TYPE = "application/vnd.concord.batch";

    private static final int VERSION = 1;
    private static final int REQUEST = 1;
    private static final int RESPONSE = 2;
    private static final int STAMPED = 128;
    private static final String REQUEST_FORMAT = "batch request";
    private static final String RESPONSE_FORMAT = "batch response";
    /** Has room for a poll or its answer, which are the most frequent batches of a fleet. */
    private static final int BYTES_TYPICAL = 512;

    private BatchCodec() {}

    public static byte[] encode(BatchRequest request) {
        return head(REQUEST, request.wantsStamp())
                .list(request.operations(), OperationFormat::write)
                .toByteArray();
    }

    public static byte[] encode(BatchResponse response) {
        var out = head(RESPONSE, response.stamp() != 0)
                .i64(response.timeMillis())
                .list(response.replies(), BatchCodec::writeReply);
        return (response.stamp() == 0 ? out : out.i64(response.stamp())).toByteArray();
    }

    /**
     * Decodes a request.
     *
     * @throws FormatException if the bytes are not exactly one request of a known version
     */
    public static BatchRequest decodeRequest(byte[] bytes) {
        return decode(
                REQUEST_FORMAT,
                REQUEST,
                bytes,
                (in, stamped) -> new BatchRequest(readList(in, OperationFormat::read), stamped));
    }

    /**
     * Decodes a response.
     *
     * @throws FormatException if the bytes are not exactly one response of a known version
     */
    public static BatchResponse decodeResponse(byte[] bytes) {
        return decode(
                RESPONSE_FORMAT,
                RESPONSE,
                bytes,
                (in, stamped) ->
                        new BatchResponse(in.i64(), readList(in, BatchCodec::readReply), stamped ? readStamp(in) : 0));
    }

    private static long readStamp(ByteReader in) {
        long stamp = in.i64();
        if (stamp == 0) {
            throw new InvalidValueException("the stamp 0 must be omitted");
        }
        return stamp;
    }

    private static ByteWriter head(int kind, boolean stamped) {
        return new ByteWriter(BYTES_TYPICAL).u8(VERSION).u8(stamped ? kind + STAMPED : kind);
    }

    private static <T> T decode(String format, int kind, byte[] bytes, BiFunction<ByteReader, Boolean, T> body) {
        var in = new ByteReader(format, bytes);
        in.expectVersion(VERSION);
        int found = in.u8();
        if (found != kind && found != kind + STAMPED) {
            throw FormatException.unknownTag(format, found);
        }
        return Messages.read(in, rest -> body.apply(rest, found != kind), format + " holds an invalid value");
    }

    /** Reads the operations of a batch, or their replies. */
    private static <T> List<T> readList(ByteReader in, Function<ByteReader, T> element) {
        int count = in.u16();
        if (count > BatchRequest.OPERATIONS_MAX) {
            throw new FormatException(
                    "batch has " + count + " operations; the limit is " + BatchRequest.OPERATIONS_MAX);
        }
        return in.list(count, element);
    }

    private static ByteWriter writeReply(ByteWriter out, Reply reply) {
        return OutcomeFormat.write(out, reply.outcome()).bool(reply.replayed());
    }

    private static Reply readReply(ByteReader in) {
        return new Reply(OutcomeFormat.read(in), in.bool());
    }
}
