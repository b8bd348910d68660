package io.concord.cache.codec.filter;

import io.concord.cache.codec.reflect.Classes;
import io.concord.cache.codec.reflect.ValueShape;
import io.concord.cache.codec.reflect.Views;
import io.concord.jcache.codec.UnpagedForm;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.util.HashSet;
import java.util.Set;
import javax.cache.CacheException;

/**
 * Writes serialized objects, and refuses classes that could not be read again. Counts an upper bound for the depth of the stream,
 * because the JDK does not tell how deep it writes. Refusals are unchecked exceptions: after an {@code IOException}, the JDK
 * writes that exception into the stream.
 */
public class CheckedOutput extends ObjectOutputStream {
    /** Precedes the name of a subtype in the annotation of a class. It is part of the stored format. */
    static final int SUBTYPE = 's';

    /** Classes whose objects hold no other objects. Their level is counted once for all of them. */
    private static final Set<String> LEAVES = Classes.names("""
            java.lang. Boolean Byte Character Double Float Integer Long Short String
            java.time. Ser
            java.util. Date UUID
            """);

    private final AllowList allowed;
    private final Set<Class<?>> named = new HashSet<>();
    private int depthReached = 1;
    private boolean isExtended;

    // Justification: no subclass overrides enableReplaceObject, which only sets a flag.
    @SuppressWarnings("this-escape")
    public CheckedOutput(OutputStream out, AllowList allowed) throws IOException {
        super(out);
        this.allowed = allowed;
        enableReplaceObject(true);
    }

    /**
     * Returns an upper bound for the depth at which the stream is read. Every object that can hold another one, and every class,
     * may add a level.
     */
    public int depthReached() {
        return depthReached;
    }

    @Override
    protected Object replaceObject(Object object) throws IOException {
        var form = object instanceof Serializable ? object : serializable(object);
        if (form instanceof IOException failure && !allowed.allows(failure.getClass())) {
            throw new CacheException(failure.toString(), failure);
        }
        if (!isLeaf(form)) {
            depthReached++;
        }
        return form;
    }

    /** Returns whether the stream must be marked as an {@code ExtendedStream}. */
    public boolean isExtended() {
        return isExtended;
    }

    /** Handles a class that is not allowed. */
    protected void refuse(Class<?> type) {
        throw allowed.refusalOf(type);
    }

    private static Object serializable(Object object) {
        var copy = Views.copyOf(object);
        var form = copy == null ? UnpagedForm.of(object) : copy;
        if (form == null) {
            throw ValueShape.notSerializable(object.getClass());
        }
        return form;
    }

    @Override
    protected void annotateClass(Class<?> type) throws IOException {
        depthReached++;
        if (!allowed.allows(type)) {
            refuse(type);
        } else if (allowed.isExtension(type)) {
            isExtended = true;
        }
        nameSubtypes(type);
    }

    /**
     * Names the subtypes on which a class depends, unless the stream has had them, so that a new instance reads it, too. Earlier clients skip
     * such an annotation.
     */
    protected void nameSubtypes(Class<?> type) throws IOException {
        for (var subtype : allowed.dependencyOf(type)) {
            if (named.add(subtype)) {
                write(SUBTYPE);
                writeUTF(subtype.getName());
            }
        }
        named.add(type);
    }

    @Override
    protected void annotateProxyClass(Class<?> type) throws IOException {
        depthReached++;
        for (var each : type.getInterfaces()) {
            annotateClass(each);
        }
    }

    public static boolean isLeaf(Object object) {
        var type = object.getClass();
        return object instanceof Enum
                || LEAVES.contains(type.getName())
                || (type.isArray() && type.getComponentType().isPrimitive());
    }
}
