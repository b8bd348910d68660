package io.concord.cache.codec.filter;

import io.concord.cache.codec.reflect.Classes;
import java.io.DataInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.InvalidClassException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.reflect.Proxy;

/** Reads serialized objects through a filter, with the classes of one class loader. */
public class FilteredInput extends ObjectInputStream {
    private final ClassLoader loader;
    private final AllowList allowed;
    private final SerialFilter filter;

    // Justification: setObjectInputFilter is final, and calls no method of a subclass.
    @SuppressWarnings("this-escape")
    public FilteredInput(InputStream in, ClassLoader loader, AllowList allowed, SerialFilter filter)
            throws IOException {
        super(in);
        this.loader = loader;
        this.allowed = allowed;
        this.filter = filter;
        setObjectInputFilter(filter);
    }

    @Override
    protected Class<?> resolveClass(ObjectStreamClass description) throws IOException, ClassNotFoundException {
        meetSubtypes(this, allowed, loader);
        var primitive = Classes.PRIMITIVES.get(description.getName());
        var type = primitive != null ? primitive : Class.forName(description.getName(), false, loader);
        filter.named(type);
        return type;
    }

    @Override
    @SuppressWarnings(
            "deprecation") // Only this method returns the class without a handler, which the stream has later.
    protected Class<?> resolveProxyClass(String[] interfaces) throws IOException, ClassNotFoundException {
        meetSubtypes(this, allowed, loader);
        var resolved = new Class<?>[interfaces.length];
        for (int i = 0; i < interfaces.length; i++) {
            resolved[i] = Class.forName(interfaces[i], false, loader);
            requireAllowed(resolved[i]);
        }
        try {
            return Proxy.getProxyClass(loader, resolved);
        } catch (IllegalArgumentException e) {
            throw new ClassNotFoundException("the JDK cannot create a proxy with these interfaces", e);
        }
    }

    /** Reads the annotation of a class, see {@link CheckedOutput#nameSubtypes}. It creates no object, and initializes no class. */
    public static <T extends InputStream & DataInput> void meetSubtypes(
            T annotation, AllowList allowed, ClassLoader loader) throws IOException {
        while (annotation.read() == CheckedOutput.SUBTYPE) {
            var name = annotation.readUTF();
            try {
                allowed.meet(Class.forName(name, false, loader));
            } catch (ClassNotFoundException | LinkageError e) {
                // Another release has named the subtype. The class itself may still be allowed.
            }
        }
    }

    /** Reads the only object of the stream. */
    public Object readWhole() throws IOException, ClassNotFoundException {
        var value = readObject();
        if (value == null || read() >= 0) {
            throw new IOException("the stream does not hold exactly one object");
        }
        return value;
    }

    public final boolean allows(Class<?> type) {
        return allowed.allows(type);
    }

    /** Filters the superclasses as Java serialization would. A stream need not name them for an object that is stored by its fields. */
    public final void requireAllowedSuperclasses(Class<?> type) throws InvalidClassException {
        for (Class<?> each = type.getSuperclass();
                each != null && Serializable.class.isAssignableFrom(each);
                each = each.getSuperclass()) {
            filter.named(each);
            if (getObjectInputFilter().checkInput(new AllowList.Question(each)) == ObjectInputFilter.Status.REJECTED) {
                throw new InvalidClassException(each.getName(), "a filter rejects it");
            }
        }
    }

    public final void requireAllowed(Class<?> type) throws InvalidClassException {
        if (!allowed.allows(type)) {
            throw new InvalidClassException(allowed.refusalOf(type).getMessage());
        }
    }
}
