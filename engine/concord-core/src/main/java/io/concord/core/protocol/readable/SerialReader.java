package io.concord.core.protocol.readable;

import static java.io.ObjectStreamConstants.SC_EXTERNALIZABLE;
import static java.io.ObjectStreamConstants.SC_WRITE_METHOD;
import static java.io.ObjectStreamConstants.STREAM_MAGIC;
import static java.io.ObjectStreamConstants.STREAM_VERSION;
import static java.io.ObjectStreamConstants.TC_ARRAY;
import static java.io.ObjectStreamConstants.TC_BLOCKDATA;
import static java.io.ObjectStreamConstants.TC_BLOCKDATALONG;
import static java.io.ObjectStreamConstants.TC_CLASS;
import static java.io.ObjectStreamConstants.TC_CLASSDESC;
import static java.io.ObjectStreamConstants.TC_ENDBLOCKDATA;
import static java.io.ObjectStreamConstants.TC_ENUM;
import static java.io.ObjectStreamConstants.TC_LONGSTRING;
import static java.io.ObjectStreamConstants.TC_NULL;
import static java.io.ObjectStreamConstants.TC_OBJECT;
import static java.io.ObjectStreamConstants.TC_PROXYCLASSDESC;
import static java.io.ObjectStreamConstants.TC_REFERENCE;
import static java.io.ObjectStreamConstants.TC_STRING;
import static java.io.ObjectStreamConstants.baseWireHandle;

import io.concord.core.protocol.readable.Structure.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringTokenizer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the grammar of a serialized object (Java Object Serialization Specification, chapter 6). At a limit it returns the parts that
 * it has read. A malformed stream throws a {@link RuntimeException}.
 */
final class SerialReader {
    private static final String FIELDS_MARK = "io.concord.jcache.codec.FieldsMark";
    private static final int DEPTH_MAX = 100;
    private static final int STEPS_MAX = 200_000;
    private static final int CHARS_PER_STEP = 64;
    private static final int NAME_CHARS_MAX = 300;

    private final ByteBuffer in;
    private final List<Object> handles = new ArrayList<>();
    private final List<Structure> storedByFields = new ArrayList<>();
    private long stepsLeft;

    private record Field(char code, String name) {}

    private record Descriptor(
            String name,
            int flags,
            List<Field> fields,
            @Nullable Descriptor parent) {}

    private SerialReader(ByteBuffer in) {
        this.in = in;
        this.stepsLeft = Math.min(STEPS_MAX, 4L * in.remaining());
    }

    static Structure read(ByteBuffer in) {
        // The client sets the high byte of the version for values that earlier clients must not read.
        require(in.getShort() == STREAM_MAGIC && (in.getShort() & 0xFF) == STREAM_VERSION);
        return new SerialReader(in).next(0);
    }

    private Structure next(int depth) {
        stepsLeft = depth > DEPTH_MAX ? 0 : stepsLeft - 1;
        if (stepsLeft <= 0) {
            return Structure.OMITTED;
        }
        var read = switch (in.get()) {
            case TC_NULL -> Structure.NULL;
            case TC_REFERENCE -> (Structure) handles.get(in.getInt() - baseWireHandle);
            case TC_STRING -> register("", () -> Structure.string(text(in.getChar())));
            case TC_LONGSTRING -> register("", () -> Structure.string(text(Math.toIntExact(in.getLong()))));
            case TC_CLASS -> described(depth, type -> Structure.literal("Class", type.name()));
            case TC_ENUM ->
                described(
                        depth,
                        type -> Structure.literal(type.name(), next(depth + 1).text()));
            case TC_ARRAY -> described(depth, type -> array(type.name().charAt(1), depth + 1));
            case TC_OBJECT -> described(depth, type -> object(type, depth + 1));
            default -> throw new IllegalArgumentException("unknown type code");
        };
        return read.type().equals(FIELDS_MARK) && stepsLeft > 0
                ? storedByFields.get(Integer.parseInt(read.parts().get(0).text()))
                : read;
    }

    private Structure described(int depth, Function<Descriptor, Structure> content) {
        var type = descriptor(depth);
        if (stepsLeft <= 0) {
            return Structure.OMITTED;
        }
        return register(Objects.requireNonNull(type).name(), () -> content.apply(type));
    }

    private Structure register(String type, Supplier<Structure> content) {
        int handle = handles.size();
        handles.add(Structure.cycle(type));
        var read = content.get();
        handles.set(handle, read);
        return read;
    }

    private @Nullable Descriptor descriptor(int depth) {
        byte code = stepsLeft-- > 0 ? in.get() : TC_NULL;
        if (code == TC_NULL || code == TC_REFERENCE) {
            return code == TC_NULL ? null : (Descriptor) handles.get(in.getInt() - baseWireHandle);
        }
        require((code == TC_CLASSDESC || code == TC_PROXYCLASSDESC) && depth < 2 * DEPTH_MAX);
        int handle = handles.size();
        handles.add(Structure.NULL);
        var name = "Proxy";
        int flags = 0;
        var fields = new ArrayList<Field>();
        if (code == TC_PROXYCLASSDESC) {
            for (int left = in.getInt(); left > 0 && stepsLeft > 0; left--) {
                name = name();
            }
        } else {
            name = name();
            in.getLong();
            flags = in.get();
            for (int left = in.getShort(); left > 0 && stepsLeft > 0; left--) {
                var field = new Field((char) in.get(), name());
                fields.add(field);
                if (field.code() == 'L' || field.code() == '[') {
                    next(depth + 1);
                }
            }
        }
        annotation(new ArrayList<>(), depth + 1);
        var descriptor = new Descriptor(name, flags, fields, descriptor(depth + 1));
        handles.set(handle, descriptor);
        return descriptor;
    }

    private Structure object(Descriptor type, int depth) {
        if (type.name().equals(FIELDS_MARK + "$Begin")) {
            return byFields(depth);
        }
        var lineage = new ArrayDeque<Descriptor>();
        for (var each = type; each != null; each = (type.flags() & SC_EXTERNALIZABLE) == 0 ? each.parent() : null) {
            lineage.push(each);
            stepsLeft--;
        }
        var parts = new ArrayList<Structure>();
        var data = ByteBuffer.allocate(0);
        for (var each : lineage) {
            if ((each.flags() & (SC_WRITE_METHOD | SC_EXTERNALIZABLE)) == 0) {
                fields(each, parts, depth);
            } else {
                data = customData(each, parts, depth);
            }
        }
        var object = KnownClasses.simplified(
                Structure.of(Kind.OBJECT, type.name(), parts),
                lineage.getFirst().name(),
                data);
        stepsLeft -= object.parts().size() / CHARS_PER_STEP;
        return object;
    }

    private void fields(Descriptor type, List<Structure> parts, int depth) {
        for (var field : type.fields()) {
            if (stepsLeft <= 0) {
                parts.add(Structure.OMITTED);
                return;
            }
            parts.add(value(field.code(), depth).named(field.name()));
        }
    }

    /** The stream does not say whether a {@code writeObject} method has written the fields, so this tries both. */
    private ByteBuffer customData(Descriptor type, List<Structure> parts, int depth) {
        int position = in.position();
        int handleCount = handles.size();
        int partCount = parts.size();
        try {
            fields(type, parts, depth);
            return annotation(parts, depth);
        } catch (RuntimeException e) {
            stepsLeft -= CHARS_PER_STEP;
            in.position(position);
            handles.subList(handleCount, handles.size()).clear();
            parts.subList(partCount, parts.size()).clear();
            return annotation(parts, depth);
        }
    }

    /** Adds the objects that a class writes by itself, and returns its last block of primitive data. */
    private ByteBuffer annotation(List<Structure> parts, int depth) {
        var data = ByteBuffer.allocate(0);
        while (stepsLeft-- > 0) {
            switch (in.get()) {
                case TC_ENDBLOCKDATA -> {
                    return data;
                }
                case TC_BLOCKDATA -> data = take(in, Byte.toUnsignedInt(in.get()));
                case TC_BLOCKDATALONG -> data = take(in, in.getInt());
                default -> {
                    in.position(in.position() - 1);
                    parts.add(next(depth));
                }
            }
        }
        parts.add(Structure.OMITTED);
        return data;
    }

    /** Reads the client's form of an object that is not serializable: class, layout or name of a constant, fields, closing mark. */
    private Structure byFields(int depth) {
        var type = Structure.cut(next(depth).text(), NAME_CHARS_MAX);
        var layout = next(depth).text();
        stepsLeft -= layout.length() / CHARS_PER_STEP;
        int number = storedByFields.size();
        storedByFields.add(Structure.cycle(type));
        var parts = new ArrayList<Structure>();
        for (var fields = new StringTokenizer(layout.contains(" ") ? layout : "", ";"); fields.hasMoreTokens(); ) {
            var field = fields.nextToken();
            if (stepsLeft <= 0) {
                parts.add(Structure.OMITTED);
                break;
            }
            parts.add(next(depth).named(field.substring(field.lastIndexOf(' ') + 1)));
        }
        var object = parts.isEmpty() && !layout.isEmpty()
                ? Structure.literal(type, layout)
                : Structure.of(Kind.OBJECT, type, parts);
        storedByFields.set(number, object);
        next(depth);
        return object;
    }

    private Structure array(char code, int depth) {
        int length = in.getInt();
        if (code == 'B') {
            return ReadableValue.ofBytes(take(in, length));
        }
        var elements = new ArrayList<Structure>();
        while (elements.size() < length && stepsLeft > 0) {
            elements.add(value(code, depth));
        }
        if (elements.size() < length) {
            elements.add(Structure.OMITTED);
        }
        return Structure.of(Kind.LIST, "array", elements);
    }

    private Structure value(char code, int depth) {
        stepsLeft--;
        return switch (code) {
            case 'Z' -> Structure.literal("boolean", in.get() != 0);
            case 'B' -> Structure.literal("byte", in.get());
            case 'C' -> Structure.literal("char", in.getChar());
            case 'S' -> Structure.literal("short", in.getShort());
            case 'I' -> Structure.literal("int", in.getInt());
            case 'J' -> Structure.literal("long", in.getLong());
            case 'F' -> Structure.literal("float", in.getFloat());
            case 'D' -> Structure.literal("double", in.getDouble());
            default -> next(depth);
        };
    }

    private String name() {
        return Structure.cut(text(in.getChar()), NAME_CHARS_MAX);
    }

    /** Reads modified UTF-8. */
    private String text(int length) {
        var bytes = take(in, length);
        stepsLeft -= 1 + length / CHARS_PER_STEP;
        var text = new StringBuilder(length);
        while (bytes.hasRemaining()) {
            int first = Byte.toUnsignedInt(bytes.get());
            int unit = first < 0x80 ? first : ((first & 0x1f) << 6) | (bytes.get() & 0x3f);
            text.append((char) (first < 0xe0 ? unit : (unit << 6) | (bytes.get() & 0x3f)));
        }
        return text.toString();
    }

    static ByteBuffer take(ByteBuffer from, int length) {
        var taken = from.slice(from.position(), length);
        from.position(from.position() + length);
        return taken;
    }

    static void require(boolean isWellFormed) {
        if (!isWellFormed) {
            throw new IllegalArgumentException("the data is malformed or exceeds a limit");
        }
    }
}
