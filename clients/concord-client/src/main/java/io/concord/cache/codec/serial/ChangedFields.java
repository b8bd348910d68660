package io.concord.cache.codec.serial;

import io.concord.cache.codec.reflect.ValueShape;
import java.io.InvalidClassException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Matches the {@linkplain ValueShape#layout layout} of another release with the fields of a class, by name.
 *
 * <p>In a class without a {@code serialVersionUID}, a field that starts or stops hiding an inherited field makes the
 * value undecodable.
 */
final class ChangedFields {
    private ChangedFields() {}

    /** Returns the names of the fields in their stored order; none for the name of a constant. */
    static List<String> namesIn(String layout) {
        return Arrays.stream(layout.split(";", -1))
                .filter(field -> field.contains(" "))
                .map(field -> field.substring(field.lastIndexOf(' ') + 1))
                .toList();
    }

    /** Returns the field for each stored value; null for a value whose field is gone. */
    static List<@Nullable Field> match(String layout, Class<?> type, ValueShape shape) throws InvalidClassException {
        var names = namesIn(layout);
        if (names.isEmpty() && !layout.isEmpty()) {
            throw new InvalidClassException(type.getName(), "the stored constant is gone");
        }
        var matched = new ArrayList<@Nullable Field>();
        for (var name : names) {
            var namesakes = shape.fields().stream()
                    .filter(field -> field.getName().equals(name))
                    .toList();
            if (!namesakes.isEmpty()
                    && (namesakes.size() != Collections.frequency(names, name) || !keepOrder(namesakes, layout))) {
                // The layout does not say which class has declared a field.
                throw new InvalidClassException(
                        type.getName(), "the field " + name + " hides an inherited field, and one of them has changed");
            }
            matched.add(namesakes.stream()
                    .filter(field -> !matched.contains(field))
                    .findFirst()
                    .orElse(null));
        }
        return matched;
    }

    /** The stored order depends on the types of the fields. */
    private static boolean keepOrder(List<Field> namesakes, String layout) {
        return namesakes.stream().map(Field::getType).distinct().count() == 1
                || namesakes.stream().map(ValueShape::layoutOf).allMatch(layout::contains);
    }
}
