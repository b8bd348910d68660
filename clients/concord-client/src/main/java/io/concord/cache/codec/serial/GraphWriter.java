package io.concord.cache.codec.serial;

import static java.io.ObjectStreamConstants.SC_SERIALIZABLE;
import static java.io.ObjectStreamConstants.TC_CLASS;
import static java.io.ObjectStreamConstants.TC_CLASSDESC;
import static java.io.ObjectStreamConstants.TC_ENDBLOCKDATA;
import static java.io.ObjectStreamConstants.TC_NULL;
import static java.io.ObjectStreamConstants.TC_OBJECT;
import static java.io.ObjectStreamConstants.TC_REFERENCE;
import static java.io.ObjectStreamConstants.TC_STRING;
import static java.io.ObjectStreamConstants.baseWireHandle;

import io.concord.cache.codec.serial.StreamGraph.Bean;
import io.concord.cache.codec.serial.StreamGraph.Box;
import io.concord.cache.codec.serial.StreamGraph.Item;
import io.concord.jcache.codec.FieldsMark;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.ObjectStreamClass;
import java.io.ObjectStreamField;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Writes a {@link StreamGraph} as the stream that a {@link ValueInput} reads. */
final class GraphWriter {
    private static final Map<Character, Class<?>> BOXES = Map.of(
            'B', Byte.class,
            'C', Character.class,
            'D', Double.class,
            'F', Float.class,
            'I', Integer.class,
            'J', Long.class,
            'S', Short.class,
            'Z', Boolean.class);

    private final DataOutputStream out;
    private final Map<Object, Integer> handles = new HashMap<>();
    private final Map<Bean, Integer> numbers = new HashMap<>();
    private int nextHandle = baseWireHandle;

    private record ClassName(String name) {}

    private GraphWriter(DataOutputStream out) {
        this.out = out;
    }

    static byte[] write(byte[] header, Item root, BoundedBytes bytes) throws IOException {
        bytes.write(header);
        new GraphWriter(new DataOutputStream(bytes)).item(root);
        return bytes.toByteArray();
    }

    private void item(Item item) throws IOException {
        if (item instanceof Bean bean) {
            bean(bean);
        } else if (item instanceof Box box) {
            beginObject(Objects.requireNonNull(BOXES.get(box.typeCode)));
            pieces(box);
        } else if (!referTo(item)) {
            pieces(item);
        }
    }

    private void pieces(Item item) throws IOException {
        for (var piece : item.pieces) {
            if (piece instanceof Item part) {
                item(part);
            } else if (piece instanceof Byte single) {
                out.writeByte(single);
            } else if (piece instanceof byte[] bytes) {
                out.write(bytes);
            } else if (piece instanceof String text) {
                text(text);
            } else {
                handles.put(item, nextHandle++);
            }
        }
    }

    private void text(String text) throws IOException {
        if (!referTo(text)) {
            handles.put(text, nextHandle++);
            out.writeByte(TC_STRING);
            out.writeUTF(text);
        }
    }

    private void bean(Bean bean) throws IOException {
        int number = numbers.getOrDefault(bean, numbers.size());
        if (numbers.putIfAbsent(bean, number) == null) {
            beginObject(FieldsMark.Begin.class);
            out.writeByte(TC_CLASS);
            description(bean.className, 0, 0);
            nextHandle++;
            pieces(bean);
        }
        beginObject(FieldsMark.class);
        out.writeInt(number);
    }

    /** The class must have only primitive fields, and inherit none. */
    private void beginObject(Class<?> type) throws IOException {
        var own = ObjectStreamClass.lookup(type);
        out.writeByte(TC_OBJECT);
        description(own.getName(), own.getSerialVersionUID(), SC_SERIALIZABLE, own.getFields());
        nextHandle++;
    }

    private void description(String name, long uid, int flags, ObjectStreamField... fields) throws IOException {
        if (referTo(new ClassName(name))) {
            return;
        }
        handles.put(new ClassName(name), nextHandle++);
        out.writeByte(TC_CLASSDESC);
        out.writeUTF(name);
        out.writeLong(uid);
        out.writeByte(flags);
        out.writeShort(fields.length);
        for (var field : fields) {
            out.writeByte(field.getTypeCode());
            out.writeUTF(field.getName());
        }
        out.writeByte(TC_ENDBLOCKDATA);
        out.writeByte(TC_NULL);
    }

    /** Writes a reference if the stream has this part already. */
    private boolean referTo(Object part) throws IOException {
        var handle = handles.get(part);
        if (handle != null) {
            out.writeByte(TC_REFERENCE);
            out.writeInt(handle);
        }
        return handle != null;
    }
}
