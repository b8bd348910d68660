package io.concord.core.operation;

import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import io.concord.core.format.FormatException;
import io.concord.core.model.EntryName;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.Tag;
import io.concord.core.model.Tags;
import io.concord.core.wire.EntryFormat;
import io.concord.core.wire.EvictionFormat;
import io.concord.core.wire.ExpiryFormat;
import io.concord.core.wire.PreconditionFormat;
import io.concord.core.wire.TagsFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;

/**
 * The binary format of data operations. An operation has one tag in the log and another in a batch; its fields are the same in
 * both. Where a tag is missing, the operation cannot occur:
 *
 * <pre>
 * log batch
 *  1   16   put:                name, precondition, expiry, bool returning, value
 *  2   17   delete:             name, precondition, bool returning
 *  3   18   touch:              name, precondition, expiry
 *  4   20   increment:          name, i64 delta, i64 initial, expiry
 *  5        get:                name
 *  6        range:              string namespace, keys, i32 limit
 *  7   21   delete range:       string namespace, keys, bool quiet
 *  8        transaction:        u16 count, comparisons; u16 count, steps of "then"; u16 count, steps of "else"
 *  9   22   create namespace:   string namespace, optional settings, bool must be new
 * 10   23   destroy namespace:  string namespace
 * 11   24   grant lease:        i64 ttl ms
 * 12   25   keep lease:         i64 id
 * 13   26   revoke lease:       i64 id
 * 16   27   put with tags:      name, precondition, expiry, bool returning, tags, value
 * 17   28   delete tagged:      string tag, optional string namespace, bool quiet
 * 24   29   create namespace:   as above, and evictable (see {@link EvictionFormat})
 * 25   30   open cache:         string namespace, evictable, optional i64 entries max, optional i64 bytes max
 * 26   31   fill:               i64 stamp, bool has tags, the fields of a put without or with tags
 * 27   32   hold:               see {@link LoanFormat}
 * 36   36   clear cache:        string namespace, bool quiet
 * 37   37   evict tag:          as delete tagged
 * 38   38   destroy cache:      string namespace
 * 39   39   subscribe:          i64 subscriber, string client, u16 count, string namespaces
 * 43   40   invalidate:         name, optional tags, i64 since
 * 45   41   subscribe, relayed: as subscribe
 * 46        evict tag within:   string tag, bool quiet, u16 count, string namespaces
 *      19   get and touch:      name, expiry
 *      42   replace:            i64 since revision, expected value, bool has tags, the fields of a put without or with tags
 * </pre>
 */
public final class DataFormat {
    private static final String OPERATION = "operation";
    private static final int NONE = -1;

    /** A type of operation with its tags. */
    private enum Type {
        PUT(1, 16),
        DELETE(2, 17),
        TOUCH(3, 18),
        INCREMENT(4, 20),
        GET(5, NONE),
        RANGE(6, NONE),
        DELETE_RANGE(7, 21),
        TRANSACTION(8, NONE),
        CREATE_NAMESPACE(9, 22),
        DESTROY_NAMESPACE(10, 23),
        GRANT_LEASE(11, 24),
        KEEP_LEASE(12, 25),
        REVOKE_LEASE(13, 26),
        PUT_WITH_TAGS(16, 27),
        DELETE_TAGGED(17, 28),
        CREATE_EVICTABLE(24, 29),
        OPEN_CACHE(25, 30),
        FILL(26, 31),
        HOLD(27, 32),
        CLEAR_CACHE(36, 36),
        EVICT_TAG(37, 37),
        DESTROY_CACHE(38, 38),
        SUBSCRIBE(39, 39),
        INVALIDATE(43, 40),
        SUBSCRIBE_RELAYED(45, 41),
        EVICT_TAG_WITHIN(46, NONE),
        GET_AND_TOUCH(NONE, 19),
        REPLACE(NONE, 42);

        private static final List<Type> ALL = List.of(values());

        private final int inLog;
        private final int inBatch;

        Type(int inLog, int inBatch) {
            this.inLog = inLog;
            this.inBatch = inBatch;
        }

        static Type withTag(int tag, ToIntFunction<Type> tags, String format) {
            for (var type : ALL) {
                if (tags.applyAsInt(type) == tag) {
                    return type;
                }
            }
            throw FormatException.unknownTag(format, tag);
        }
    }

    private DataFormat() {}

    /** Writes an operation as the log has it. */
    public static ByteWriter write(ByteWriter out, DataOperation operation) {
        return operation.accept(new Writer(type -> out.u8(type.inLog)));
    }

    /**
     * Reads an operation of the log.
     *
     * @throws FormatException if the log has no data operation with this tag
     */
    public static DataOperation read(int tag, ByteReader in) {
        return read(typeInLog(tag), in);
    }

    /**
     * Writes a change as a batch has it.
     *
     * @param head writes the tag, and what a batch has between it and the rest
     */
    public static ByteWriter writeInBatch(DataOperation.Change change, IntFunction<ByteWriter> head) {
        if (change instanceof DataOperation.Replace replace) {
            var out = EntryFormat.writeValue(
                    head.apply(Type.REPLACE.inBatch).i64(replace.sinceRevision()), replace.expected());
            return new Writer(type -> out.bool(type == Type.PUT_WITH_TAGS)).put(replace.put());
        }
        return change instanceof DataOperation.GetAndTouch both
                ? ExpiryFormat.write(
                        EntryFormat.writeName(head.apply(Type.GET_AND_TOUCH.inBatch), both.at()), both.expiry())
                : change.accept(new Writer(type -> head.apply(type.inBatch)));
    }

    /**
     * Returns what reads the rest of a change in a batch.
     *
     * @throws FormatException if a batch has no change with this tag
     */
    public static Function<ByteReader, DataOperation.Change> changeInBatch(int tag) {
        var type = Type.withTag(tag, known -> known.inBatch, "batch operation");
        return in -> (DataOperation.Change) read(type, in);
    }

    private static Type typeInLog(int tag) {
        return Type.withTag(tag, known -> known.inLog, OPERATION);
    }

    private static DataOperation read(Type type, ByteReader in) {
        return switch (type) {
            case TRANSACTION ->
                new Transaction(
                        in.list(ComparisonFormat::read), in.list(DataFormat::readStep), in.list(DataFormat::readStep));
            case CREATE_NAMESPACE, CREATE_EVICTABLE ->
                new DataOperation.CreateNamespace(
                        new Namespace(in.string()),
                        EntryFormat.readOptional(in, EntryFormat::readSettings),
                        in.bool(),
                        type == Type.CREATE_EVICTABLE
                                ? Optional.of(EvictionFormat.readEvictable(in))
                                : Optional.empty());
            case OPEN_CACHE ->
                new DataOperation.OpenCache(
                        new Namespace(in.string()),
                        EvictionFormat.readEvictable(in),
                        EntryFormat.readOptional(in, ByteReader::i64),
                        EntryFormat.readOptional(in, ByteReader::i64));
            case FILL -> {
                long stamp = in.i64();
                yield new DataOperation.Fill(readPut(in, in.bool()), stamp);
            }
            case REPLACE -> {
                long since = in.i64();
                var expected = EntryFormat.readValue(in);
                yield new DataOperation.Replace(readPut(in, in.bool()), expected, since);
            }
            case HOLD -> LoanFormat.readHold(in);
            case SUBSCRIBE, SUBSCRIBE_RELAYED ->
                new Subscribe(
                        in.i64(), in.string(), in.list(EntryFormat::readNamespace), type == Type.SUBSCRIBE_RELAYED);
            case INVALIDATE ->
                new DataOperation.Invalidate(
                        EntryFormat.readName(in), in.bool() ? TagsFormat.read(in) : Tags.NONE, in.i64());
            case DESTROY_NAMESPACE, DESTROY_CACHE ->
                new DataOperation.DestroyNamespace(new Namespace(in.string()), type == Type.DESTROY_CACHE);
            case GRANT_LEASE -> new DataOperation.GrantLease(in.i64());
            case KEEP_LEASE -> new DataOperation.KeepLease(in.i64());
            case REVOKE_LEASE -> new DataOperation.RevokeLease(in.i64());
            case GET_AND_TOUCH -> new DataOperation.GetAndTouch(EntryFormat.readName(in), ExpiryFormat.read(in));
            default -> readStep(type, in);
        };
    }

    private static DataOperation.Step readStep(ByteReader in) {
        return readStep(typeInLog(in.u8()), in);
    }

    private static DataOperation.Step readStep(Type type, ByteReader in) {
        return switch (type) {
            case PUT -> readPut(in, false);
            case PUT_WITH_TAGS -> readPut(in, true);
            case DELETE -> new DataOperation.Delete(EntryFormat.readName(in), PreconditionFormat.read(in), in.bool());
            case TOUCH ->
                new DataOperation.Touch(EntryFormat.readName(in), PreconditionFormat.read(in), ExpiryFormat.read(in));
            case INCREMENT ->
                new DataOperation.Increment(EntryFormat.readName(in), in.i64(), in.i64(), ExpiryFormat.read(in));
            case GET -> new DataOperation.Get(EntryFormat.readName(in));
            case RANGE -> new DataOperation.Range(new Namespace(in.string()), EntryFormat.readKeys(in), in.i32());
            case DELETE_RANGE ->
                new DataOperation.DeleteRange(new Namespace(in.string()), EntryFormat.readKeys(in), in.bool());
            case CLEAR_CACHE -> DataOperation.DeleteRange.ofCache(new Namespace(in.string()), KeyRange.ALL, in.bool());
            case EVICT_TAG_WITHIN ->
                new DataOperation.DeleteTagged(
                        new Tag(in.string()), Optional.empty(), in.bool(), true, in.list(EntryFormat::readNamespace));
            case DELETE_TAGGED, EVICT_TAG ->
                new DataOperation.DeleteTagged(
                        new Tag(in.string()),
                        EntryFormat.readOptional(in, EntryFormat::readNamespace),
                        in.bool(),
                        type == Type.EVICT_TAG);
            default -> throw FormatException.unknownTag(OPERATION, type.inLog);
        };
    }

    private static DataOperation.Put readPut(ByteReader in, boolean tagged) {
        var at = EntryFormat.readName(in);
        var precondition = PreconditionFormat.read(in);
        var expiry = ExpiryFormat.read(in);
        boolean returning = in.bool();
        var tags = tagged ? TagsFormat.read(in) : Tags.NONE;
        return new DataOperation.Put(at, EntryFormat.readValue(in), precondition, expiry, returning, tags);
    }

    /** @param head writes the tag of the type, and returns where to write the rest */
    private record Writer(Function<Type, ByteWriter> head) implements DataOperation.Handler<ByteWriter> {
        @Override
        public ByteWriter put(DataOperation.Put put) {
            boolean tagged = !put.tags().isEmpty();
            var out = nameAndPrecondition(tagged ? Type.PUT_WITH_TAGS : Type.PUT, put.at(), put.precondition());
            ExpiryFormat.write(out, put.expiry()).bool(put.returning());
            if (tagged) {
                TagsFormat.write(out, put.tags());
            }
            return EntryFormat.writeValue(out, put.value());
        }

        @Override
        public ByteWriter fill(DataOperation.Fill fill) {
            return new Writer(type -> head.apply(Type.FILL).i64(fill.stamp()).bool(type == Type.PUT_WITH_TAGS))
                    .put(fill.put());
        }

        @Override
        public ByteWriter hold(Hold hold) {
            return LoanFormat.write(head.apply(Type.HOLD), hold);
        }

        @Override
        public ByteWriter invalidate(DataOperation.Invalidate invalidate) {
            var out = EntryFormat.writeName(head.apply(Type.INVALIDATE), invalidate.at());
            return (invalidate.tags().isEmpty() ? out.bool(false) : TagsFormat.write(out.bool(true), invalidate.tags()))
                    .i64(invalidate.since());
        }

        @Override
        public ByteWriter subscribe(Subscribe subscribe) {
            return head.apply(subscribe.relayed() ? Type.SUBSCRIBE_RELAYED : Type.SUBSCRIBE)
                    .i64(subscribe.subscriber())
                    .string(subscribe.client())
                    .list(subscribe.namespaces(), EntryFormat::writeNamespace);
        }

        @Override
        public ByteWriter delete(DataOperation.Delete delete) {
            return nameAndPrecondition(Type.DELETE, delete.at(), delete.precondition())
                    .bool(delete.returning());
        }

        @Override
        public ByteWriter touch(DataOperation.Touch touch) {
            return ExpiryFormat.write(
                    nameAndPrecondition(Type.TOUCH, touch.at(), touch.precondition()), touch.expiry());
        }

        private ByteWriter nameAndPrecondition(Type type, EntryName at, Precondition precondition) {
            var out = EntryFormat.writeName(head.apply(type), at);
            PreconditionFormat.write(out, precondition);
            return out;
        }

        @Override
        public ByteWriter increment(DataOperation.Increment increment) {
            var out = EntryFormat.writeName(head.apply(Type.INCREMENT), increment.at());
            return ExpiryFormat.write(out.i64(increment.delta()).i64(increment.initial()), increment.expiry());
        }

        @Override
        public ByteWriter get(DataOperation.Get get) {
            return EntryFormat.writeName(head.apply(Type.GET), get.at());
        }

        @Override
        public ByteWriter range(DataOperation.Range range) {
            return keys(Type.RANGE, range.namespace(), range.keys()).i32(range.limit());
        }

        @Override
        public ByteWriter deleteRange(DataOperation.DeleteRange deleteRange) {
            if (deleteRange.cachedOnly()) {
                return head.apply(Type.CLEAR_CACHE)
                        .string(deleteRange.namespace().name())
                        .bool(deleteRange.quiet());
            }
            return keys(Type.DELETE_RANGE, deleteRange.namespace(), deleteRange.keys())
                    .bool(deleteRange.quiet());
        }

        private ByteWriter keys(Type type, Namespace namespace, KeyRange keys) {
            return EntryFormat.writeKeys(head.apply(type).string(namespace.name()), keys);
        }

        @Override
        public ByteWriter deleteTagged(DataOperation.DeleteTagged deleteTagged) {
            if (!deleteTagged.within().isEmpty()) {
                return head.apply(Type.EVICT_TAG_WITHIN)
                        .string(deleteTagged.tag().text())
                        .bool(deleteTagged.quiet())
                        .list(deleteTagged.within(), EntryFormat::writeNamespace);
            }
            var out = head.apply(deleteTagged.cachedOnly() ? Type.EVICT_TAG : Type.DELETE_TAGGED)
                    .string(deleteTagged.tag().text());
            return EntryFormat.writeOptional(out, deleteTagged.namespace(), EntryFormat::writeNamespace)
                    .bool(deleteTagged.quiet());
        }

        @Override
        public ByteWriter transaction(Transaction transaction) {
            var out = head.apply(Type.TRANSACTION).list(transaction.comparisons(), ComparisonFormat::write);
            steps(out, transaction.then());
            return steps(out, transaction.otherwise());
        }

        private ByteWriter steps(ByteWriter out, List<DataOperation.Step> steps) {
            out.u16(steps.size());
            steps.forEach(step -> step.accept(this));
            return out;
        }

        @Override
        public ByteWriter createNamespace(DataOperation.CreateNamespace create) {
            var type = create.evictable().isPresent() ? Type.CREATE_EVICTABLE : Type.CREATE_NAMESPACE;
            var out = head.apply(type).string(create.namespace().name());
            EntryFormat.writeOptional(out, create.settings(), EntryFormat::writeSettings)
                    .bool(create.mustBeNew());
            create.evictable().ifPresent(evictable -> EvictionFormat.write(out, evictable));
            return out;
        }

        @Override
        public ByteWriter openCache(DataOperation.OpenCache open) {
            var out = head.apply(Type.OPEN_CACHE).string(open.namespace().name());
            EvictionFormat.write(out, open.evictable());
            EntryFormat.writeOptional(out, open.entriesMax(), ByteWriter::i64);
            return EntryFormat.writeOptional(out, open.bytesMax(), ByteWriter::i64);
        }

        @Override
        public ByteWriter destroyNamespace(DataOperation.DestroyNamespace destroy) {
            return head.apply(destroy.cachedOnly() ? Type.DESTROY_CACHE : Type.DESTROY_NAMESPACE)
                    .string(destroy.namespace().name());
        }

        @Override
        public ByteWriter grantLease(DataOperation.GrantLease grant) {
            return head.apply(Type.GRANT_LEASE).i64(grant.ttlMillis());
        }

        @Override
        public ByteWriter keepLease(DataOperation.KeepLease keep) {
            return head.apply(Type.KEEP_LEASE).i64(keep.leaseId());
        }

        @Override
        public ByteWriter revokeLease(DataOperation.RevokeLease revoke) {
            return head.apply(Type.REVOKE_LEASE).i64(revoke.leaseId());
        }
    }
}
