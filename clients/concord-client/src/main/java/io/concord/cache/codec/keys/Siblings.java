package io.concord.cache.codec.keys;

import io.concord.cache.codec.reflect.ObjectShape;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Copies an object into another subclass of the abstract class that declares its {@code equals}. Other JVMs may know subclasses that
 * this one has not loaded, so an empty subclass stands for them.
 */
final class Siblings {
    private static final ClassValue<Optional<ObjectShape>> SHAPES = new ClassValue<>() {
        @Override
        protected Optional<ObjectShape> computeValue(Class<?> type) {
            try {
                return shapeBeside(type);
            } catch (ReflectiveOperationException | IOException | RuntimeException | Error e) {
                // A native image cannot define classes, and says so with an Error.
                return Optional.empty();
            }
        }
    };

    private Siblings() {}

    /** Returns null if there is no such class. Abstract methods of the copy throw {@link AbstractMethodError}. */
    static @Nullable Object copyOf(Object value) throws IllegalAccessException {
        var shape = SHAPES.get(value.getClass());
        return shape.isEmpty() ? null : KeyParts.ofFields(value, shape.get()).copy();
    }

    private static Optional<ObjectShape> shapeBeside(Class<?> type) throws ReflectiveOperationException, IOException {
        var base = type.getMethod("equals", Object.class).getDeclaringClass();
        if (!Modifier.isAbstract(base.getModifiers()) || KeyEquality.isOfJdk(base)) {
            return Optional.empty();
        }
        var sibling = base.isSealed()
                ? Arrays.stream(base.getPermittedSubclasses())
                        .filter(each -> each != type && !Modifier.isAbstract(each.getModifiers()))
                        .findFirst()
                        .orElse(null)
                : MethodHandles.privateLookupIn(base, MethodHandles.lookup()).defineClass(emptySubclass(base));
        if (sibling == null) {
            return Optional.empty();
        }
        var fields = ObjectShape.instanceFields(base);
        fields.forEach(field -> field.setAccessible(true));
        return Optional.of(new ObjectShape(ObjectShape.blank(sibling), fields));
    }

    /** Writes a class file, see section 4.1 of the JVM specification. */
    private static byte[] emptySubclass(Class<?> base) throws IOException {
        var name = base.getName().replace('.', '/');
        var names = new String[] {name + "$Sibling" + UUID.randomUUID(), name};
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.writeInt(0xCAFEBABE);
        out.writeInt(61); // Java 17
        out.writeShort(2 * names.length + 1);
        for (int i = 0; i < names.length; i++) {
            out.writeByte(1); // CONSTANT_Utf8
            out.writeUTF(names[i]);
            out.writeByte(7); // CONSTANT_Class
            out.writeShort(2 * i + 1);
        }
        out.writeShort(Modifier.FINAL);
        out.writeShort(2); // this class
        out.writeShort(4); // its superclass
        out.writeLong(0); // no interfaces, fields, methods or attributes
        return bytes.toByteArray();
    }
}
