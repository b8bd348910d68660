package io.concord.cache.objects;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the elements of the collections that store them themselves. A wrapper or a view would pass the call on to another collection,
 * which may be the application's, or may load lazily. The JDK hides which one that is.
 */
final class OwnElements {
    /** {@code TreeSet} is missing, because it can be a view that compares its elements. */
    private static final Set<String> OF_JDK = Set.of(
            "ArrayDeque",
            "ArrayList",
            "Arrays$ArrayList",
            "Collections$CopiesList",
            "Collections$EmptyList",
            "Collections$EmptyMap",
            "Collections$EmptySet",
            "Collections$SingletonList",
            "Collections$SingletonMap",
            "Collections$SingletonSet",
            "EnumMap",
            "HashMap",
            "HashMap$KeySet",
            "HashMap$Values",
            "HashSet",
            "Hashtable",
            "IdentityHashMap",
            "ImmutableCollections$List12",
            "ImmutableCollections$ListN",
            "ImmutableCollections$Map1",
            "ImmutableCollections$MapN",
            "ImmutableCollections$Set12",
            "ImmutableCollections$SetN",
            "ImmutableCollections$SubList",
            "JumboEnumSet",
            "LinkedHashMap",
            "LinkedHashSet",
            "LinkedList",
            "PriorityQueue",
            "Properties",
            "RegularEnumSet",
            "TreeMap",
            "Vector",
            "concurrent.ConcurrentHashMap",
            "concurrent.ConcurrentHashMap$KeySetView",
            "concurrent.ConcurrentLinkedQueue",
            "concurrent.ConcurrentSkipListMap",
            "concurrent.CopyOnWriteArrayList",
            "concurrent.CopyOnWriteArraySet");

    private static final String JDK = "java.util.";
    private static final String OF_GUAVA =
            "com[.]google[.]common[.]collect[.](Regular|Singleton|JdkBacked)Immutable(List|Set|Map|BiMap)";

    private OwnElements() {}

    /** Returns the elements, or the keys and values in turns; null if listing them could run other code. */
    static @Nullable Stream<?> of(Object value) throws NoSuchMethodException {
        var type = value.getClass();
        var name = type.getName();
        boolean isKnown =
                (name.startsWith(JDK) && OF_JDK.contains(name.substring(JDK.length()))) || name.matches(OF_GUAVA);
        if (value instanceof Collection<?> elements) {
            if (isKnown) {
                return elements.stream();
            }
            // These methods of a superclass read only its fields.
            return type.getMethod("toArray").getDeclaringClass() == ArrayList.class
                    ? Arrays.stream(elements.toArray())
                    : null;
        }
        if (!(value instanceof Map<?, ?> map)) {
            return null;
        }
        if (isKnown) {
            return map.entrySet().stream().flatMap(entry -> Stream.of(entry.getKey(), entry.getValue()));
        }
        var declaring = type.getMethod("forEach", BiConsumer.class).getDeclaringClass();
        if (declaring != HashMap.class && declaring != LinkedHashMap.class) {
            return null;
        }
        List<@Nullable Object> all = new ArrayList<>();
        map.forEach((key, element) -> all.addAll(Arrays.asList(key, element)));
        return all.stream();
    }
}
