package io.concord.cache.codec.keys;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The instructions of a method, from its class file. See chapter 4 of the JVM specification.
 *
 * @param constants the constant pool: a text, or the number that holds the indexes of a reference
 */
record MethodCode(int modifiers, ByteBuffer instructions, Map<Integer, Object> constants) {
    /** A field or method, as an instruction names it. */
    record Member(String owner, String name, String descriptor) {}

    /**
     * Finds a method in a class or its superclasses.
     *
     * @throws IOException if its class file is missing, or if it has no code or catches exceptions
     */
    static MethodCode of(Class<?> type, String name, String descriptor) throws IOException {
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            try (var file = owner.getResourceAsStream("/" + owner.getName().replace('.', '/') + ".class")) {
                if (file == null) {
                    break;
                }
                var found = find(new DataInputStream(new ByteArrayInputStream(file.readAllBytes())), name + descriptor);
                if (found != null) {
                    return found;
                }
            }
        }
        throw new IOException("no class file has the method " + name + " of " + type.getName());
    }

    /**
     * Returns the name of the field that a getter returns.
     *
     * @throws IOException if the getter does more than {@code aload_0}, {@code getfield} and return
     */
    static String fieldOf(Method getter) throws IOException {
        var code = of(
                getter.getDeclaringClass(),
                getter.getName(),
                "()" + getter.getReturnType().descriptorString());
        if (code.instructions.limit() != 5 || code.byteAt(0) != 42 || code.byteAt(1) != 180) {
            throw new IOException(getter + " computes its result");
        }
        return code.memberAt(1).name();
    }

    private static @Nullable MethodCode find(DataInputStream in, String signature) throws IOException {
        in.skipNBytes(8); // magic number and version
        var constants = constants(in);
        in.skipNBytes(6); // modifiers, class and superclass
        in.skipNBytes(2L * in.readUnsignedShort()); // interfaces
        // Fields and methods have the same layout.
        for (int table = 0; table < 2; table++) {
            for (int members = in.readUnsignedShort(); members > 0; members--) {
                int modifiers = in.readUnsignedShort();
                var name = "" + constants.get(in.readUnsignedShort()) + constants.get(in.readUnsignedShort());
                var attributes = new HashMap<Object, byte[]>();
                for (int left = in.readUnsignedShort(); left > 0; left--) {
                    attributes.put(constants.get(in.readUnsignedShort()), in.readNBytes(in.readInt()));
                }
                if (name.equals(signature)) {
                    return new MethodCode(modifiers, instructions(attributes.get("Code")), constants);
                }
            }
        }
        return null;
    }

    private static Map<Integer, Object> constants(DataInputStream in) throws IOException {
        var constants = new HashMap<Integer, Object>();
        int count = in.readUnsignedShort();
        for (int index = 1; index < count; index++) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case 1 -> constants.put(index, in.readUTF());
                case 7, 8, 16, 19, 20 -> constants.put(index, in.readUnsignedShort());
                case 3, 4, 9, 10, 11, 12, 17, 18 -> constants.put(index, in.readInt());
                case 5, 6 -> constants.put(index++, in.readLong());
                case 15 -> in.skipNBytes(3);
                default -> throw new IOException("a constant has the unknown tag " + tag);
            }
        }
        return constants;
    }

    private static ByteBuffer instructions(byte @Nullable [] attribute) throws IOException {
        if (attribute == null) {
            throw new IOException("the method has no code");
        }
        var code = ByteBuffer.wrap(attribute);
        int length = code.getInt(4);
        if (code.getShort(8 + length) != 0) {
            throw new IOException("the method catches exceptions");
        }
        return code.slice(8, length);
    }

    int byteAt(int offset) {
        return Byte.toUnsignedInt(instructions.get(offset));
    }

    /** Returns the name of the class that the instruction at this offset refers to. */
    String classAt(int offset) {
        return className(instructions.getChar(offset + 1));
    }

    Member memberAt(int offset) {
        int reference = indexes(instructions.getChar(offset + 1));
        int nameAndType = indexes(reference & 0xFFFF);
        return new Member(className(reference >>> 16), text(nameAndType >>> 16), text(nameAndType & 0xFFFF));
    }

    private String className(int index) {
        return text(indexes(index)).replace('/', '.');
    }

    private int indexes(int index) {
        return (int) Objects.requireNonNull(constants.get(index));
    }

    private String text(int index) {
        return (String) Objects.requireNonNull(constants.get(index));
    }
}
