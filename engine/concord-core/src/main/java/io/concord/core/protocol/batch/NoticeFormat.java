package io.concord.core.protocol.batch;

import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import io.concord.core.format.FormatException;
import io.concord.core.operation.Invalidated;
import io.concord.core.operation.Leftovers;
import io.concord.core.operation.Notice;
import io.concord.core.operation.PolledCache;
import io.concord.core.operation.Position;
import io.concord.core.wire.EntryFormat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * The binary format of the messages about local values. A list is a u16 count and the elements.
 *
 * <pre>
 * position:     i64 stamp, i64 term, i64 number
 * invalidated:  i64 stamp of all keys, list of (i32 fingerprint, i64 stamp), i64 maximum age ms
 * part:         string namespace, list of i32 fingerprints, list of i64 digests
 * listen:       i64 subscriber, string client, position, list of string namespaces, bool renews, i64 delivered
 * notify:       listen, i64 term, list of (i64 write intent, list of part, list of part), list of i64 ends, bool awaits
 * response:     position, bool active, i64 recovery, list of (string namespace, bool relayed, three times invalidated,
 *               list of i64 digests of the second), invalidated
 * </pre>
 */
final class NoticeFormat {
    // Earlier clients skip a slot with the stamp 0, and take a cache with leftovers for a logged one.
    private static final Invalidated.Slot HAS_ENTRIES = new Invalidated.Slot(5, 0);
    private static final Invalidated.Slot HAS_MARKS = new Invalidated.Slot(6, 0);

    private NoticeFormat() {}

    static ByteWriter write(ByteWriter out, BatchOperation.Listen listen) {
        return write(out.i64(listen.subscriber()).string(listen.client()), listen.seen())
                .list(listen.namespaces(), EntryFormat::writeNamespace)
                .bool(listen.renews())
                .i64(listen.delivered());
    }

    static BatchOperation.Listen readListen(ByteReader in) {
        return new BatchOperation.Listen(
                in.i64(), in.string(), readPosition(in), in.list(EntryFormat::readNamespace), in.bool(), in.i64());
    }

    static ByteWriter write(ByteWriter out, BatchOperation.Notify notify) {
        return write(out, notify.listen())
                .i64(notify.term())
                .list(notify.notices(), NoticeFormat::writeNotice)
                .list(notify.ends(), ByteWriter::i64)
                .bool(notify.awaits());
    }

    static BatchOperation.Notify readNotify(ByteReader in) {
        return new BatchOperation.Notify(
                readListen(in), in.i64(), in.list(NoticeFormat::readNotice), in.list(ByteReader::i64), in.bool());
    }

    static ByteWriter write(ByteWriter out, BatchOutcome.PollResponse news) {
        write(out, news.position()).bool(news.active()).i64(news.recovery());
        return writeInvalidated(out.list(news.caches(), NoticeFormat::writeCache), news.tags());
    }

    static BatchOutcome.PollResponse readNews(long revision, ByteReader in) {
        return new BatchOutcome.PollResponse(
                revision, readPosition(in), in.bool(), in.i64(), in.list(NoticeFormat::readCache), readInvalidated(in));
    }

    static ByteWriter writeInvalidated(ByteWriter out, Invalidated invalidated) {
        return out.i64(invalidated.all())
                .list(
                        invalidated.slots(),
                        (to, slot) -> to.i32(slot.fingerprint()).i64(slot.stamp()))
                .i64(invalidated.maxAgeMillis());
    }

    static Invalidated readInvalidated(ByteReader in) {
        return new Invalidated(in.i64(), in.list(from -> new Invalidated.Slot(from.i32(), from.i64())), in.i64());
    }

    private static ByteWriter write(ByteWriter out, Position position) {
        return out.i64(position.stamp()).i64(position.term()).i64(position.number());
    }

    private static Position readPosition(ByteReader in) {
        return new Position(in.i64(), in.i64(), in.i64());
    }

    private static void writeNotice(ByteWriter out, Notice notice) {
        out.i64(notice.intent())
                .list(notice.evicted(), NoticeFormat::writePart)
                .list(notice.onCrash(), NoticeFormat::writePart);
    }

    private static Notice readNotice(ByteReader in) {
        return new Notice(in.i64(), in.list(NoticeFormat::readPart), in.list(NoticeFormat::readPart));
    }

    private static void writePart(ByteWriter out, Notice.Part part) {
        EntryFormat.writeNamespace(out, part.namespace())
                .list(part.fingerprints(), ByteWriter::i32)
                .list(part.digests(), ByteWriter::i64);
    }

    private static Notice.Part readPart(ByteReader in) {
        return new Notice.Part(EntryFormat.readNamespace(in), in.list(ByteReader::i32), in.list(ByteReader::i64));
    }

    private static void writeCache(ByteWriter out, PolledCache cache) {
        EntryFormat.writeNamespace(out, cache.namespace())
                .bool(cache.relayed() && !cache.leftovers().exist());
        writeInvalidated(out, withLeftovers(cache.logged(), cache.leftovers()));
        writeInvalidated(out, cache.noticed());
        writeInvalidated(out, cache.open());
        var slots = cache.noticed().slots();
        int end = slots.size();
        while (end > 0 && slots.get(end - 1).digest() == Invalidated.Slot.NO_DIGEST) {
            end--;
        }
        out.list(slots.subList(0, end), (to, slot) -> to.i64(slot.digest()));
    }

    private static PolledCache readCache(ByteReader in) {
        var namespace = EntryFormat.readNamespace(in);
        boolean relayed = in.bool();
        var logged = readInvalidated(in);
        var noticed = readInvalidated(in);
        var open = readInvalidated(in);
        var slots = new ArrayDeque<>(logged.slots());
        var leftovers =
                relayed ? Leftovers.NONE : new Leftovers(takeFirst(slots, HAS_ENTRIES), takeFirst(slots, HAS_MARKS));
        return new PolledCache(
                namespace,
                relayed || leftovers.exist(),
                leftovers.exist() ? new Invalidated(logged.all(), List.copyOf(slots), logged.maxAgeMillis()) : logged,
                withDigests(noticed, in.list(ByteReader::i64)),
                open,
                leftovers);
    }

    private static boolean takeFirst(Queue<Invalidated.Slot> slots, Invalidated.Slot expected) {
        return expected.equals(slots.peek()) && slots.remove(expected);
    }

    private static Invalidated withLeftovers(Invalidated logged, Leftovers leftovers) {
        var slots = new ArrayList<>(logged.slots());
        if (leftovers.marks()) {
            slots.add(0, HAS_MARKS);
        }
        if (leftovers.entries()) {
            slots.add(0, HAS_ENTRIES);
        }
        return new Invalidated(logged.all(), slots, logged.maxAgeMillis());
    }

    private static Invalidated withDigests(Invalidated plain, List<Long> digests) {
        if (digests.isEmpty()) {
            return plain;
        }
        if (digests.size() > plain.slots().size() || !digests.equals(Invalidated.Slot.trimmed(digests))) {
            throw new FormatException("a poll response has surplus digests: " + digests.size() + " for "
                    + plain.slots().size() + " keys");
        }
        var slots = new ArrayList<Invalidated.Slot>(plain.slots().size());
        for (var slot : plain.slots()) {
            slots.add(new Invalidated.Slot(
                    slot.fingerprint(), slot.stamp(), Invalidated.Slot.digestAt(digests, slots.size())));
        }
        return new Invalidated(plain.all(), slots, plain.maxAgeMillis());
    }
}
