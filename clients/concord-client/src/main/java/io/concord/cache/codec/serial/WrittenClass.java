package io.concord.cache.codec.serial;

import io.concord.cache.codec.reflect.DeclaredTypes;
import io.concord.cache.codec.reflect.OwnFields;
import java.io.ObjectStreamClass;
import java.io.ObjectStreamConstants;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A class as the writer of a stream knew it.
 *
 * @param plain the reader's class; null if it is absent, not allowed, or controls its serialized form
 */
record WrittenClass(
        String name,
        long uid,
        int flags,
        List<Slot> fields,
        @Nullable WrittenClass parent,
        @Nullable Class<?> plain) {
    /** A field with the JVM's descriptor of its type, such as {@code I}. */
    record Slot(String name, String descriptor) {}

    /** Returns the superclasses and this class, in the order of their data. */
    List<WrittenClass> hierarchy() {
        return parent == null
                ? List.of(this)
                : Stream.concat(parent.hierarchy().stream(), Stream.of(this)).toList();
    }

    boolean isExternalizable() {
        return (flags & ObjectStreamConstants.SC_EXTERNALIZABLE) != 0;
    }

    boolean hasCustomData() {
        return isExternalizable() || (flags & ObjectStreamConstants.SC_WRITE_METHOD) != 0;
    }

    /** Returns whether the reader certainly has no use for this field. */
    boolean hasLost(String field) {
        return plain != null
                && OwnFields.of(plain).areAll()
                && OwnFields.of(plain).readable().stream()
                        .noneMatch(each -> each.getName().equals(field) && DeclaredTypes.isSerialized(each));
    }

    /** Returns whether Java serialization refuses the reader's class, although its fields can be matched by name. */
    boolean needsMatching() {
        var classes = hierarchy();
        return plain != null
                && classes.stream().anyMatch(WrittenClass::isIncompatible)
                && classes.stream().noneMatch(each -> each.hasCustomData() || each.declaresOtherUid());
    }

    /** Returns the UID of the reader's class, unless that class has chosen its own. */
    long acceptedUid() {
        var own = plain == null ? null : ObjectStreamClass.lookup(plain);
        return own == null || hasCustomData() || declaresOtherUid() ? uid : own.getSerialVersionUID();
    }

    private boolean isIncompatible() {
        if (plain == null) {
            return false;
        }
        var own = ObjectStreamClass.lookup(plain);
        return own == null
                || own.getSerialVersionUID() != uid
                || fields.stream().anyMatch(slot -> {
                    var field = own.getField(slot.name());
                    return field != null && !field.getType().descriptorString().equals(slot.descriptor());
                });
    }

    /** With another {@code serialVersionUID}, the application says that the old data is invalid. */
    boolean declaresOtherUid() {
        return plain != null
                && flags != 0
                && !plain.isRecord()
                && ObjectStreamClass.lookupAny(plain).getSerialVersionUID() != uid
                && Arrays.stream(plain.getDeclaredFields())
                        .anyMatch(field -> field.getName().equals("serialVersionUID"));
    }
}
