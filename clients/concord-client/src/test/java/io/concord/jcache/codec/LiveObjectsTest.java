package io.concord.jcache.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cache.objects.LiveObjects;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.hibernate.collection.spi.PersistentList;
import org.junit.jupiter.api.Test;

/** Looking at a value runs no code of the application. */
@SuppressWarnings("serial")
class LiveObjectsTest {
    private final List<String> calls = new ArrayList<>();

    private <T> T called(T result) {
        calls.add(StackWalker.getInstance()
                .walk(frames -> frames.skip(1).findFirst())
                .toString());
        return result;
    }

    private static List<String> ofHibernate(List<String> loaded) throws ReflectiveOperationException {
        var list = new PersistentList<String>();
        var field = PersistentList.class.getDeclaredField("list");
        field.setAccessible(true);
        field.set(list, loaded);
        list.afterInitialize();
        return list;
    }

    @Test
    @SuppressWarnings("unchecked")
    void wrappers_proxies_views_and_subclasses_stay_untouched() throws ReflectiveOperationException {
        var lazy = new AbstractList<String>() {
            @Override
            public String get(int index) {
                return called("row");
            }

            @Override
            public int size() {
                return called(1);
            }
        };
        var proxy = (Map<String, String>) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Map.class}, (self, method, arguments) -> called(Set.of()));
        var sorted = new TreeSet<String>(Comparator.comparing(this::called));
        sorted.addAll(List.of("a", "b", "c"));
        var values = List.of(
                lazy,
                proxy,
                lazy.subList(0, 1),
                Collections.unmodifiableList(lazy),
                Collections.synchronizedCollection(lazy),
                Collections.checkedList(lazy, String.class),
                Collections.unmodifiableMap(proxy),
                sorted.tailSet("b"),
                ofHibernate(lazy),
                new ArrayList<String>() {
                    @Override
                    public Stream<String> stream() {
                        return called(Stream.empty());
                    }
                },
                new HashMap<String, String>() {
                    @Override
                    public Set<Map.Entry<String, String>> entrySet() {
                        return called(Set.of());
                    }
                },
                new BigDecimal(7) {
                    @Override
                    public BigInteger unscaledValue() {
                        return called(BigInteger.ONE);
                    }
                });
        calls.clear();

        values.forEach(value -> LiveObjects.of(Optional.of(new Object[] {value})));

        assertThat(calls).isEmpty();
    }

    @Test
    void collections_with_their_own_elements_are_shown() throws ReflectiveOperationException {
        var document = new LinkedHashMap<String, String>(Map.of("drink", "tea")) {};

        assertThat(List.of(
                        List.of("tea"),
                        Stream.of("tea").toList(),
                        Set.of("tea"),
                        new ConcurrentHashMap<>(document),
                        ofHibernate(new ArrayList<>(List.of("tea"))),
                        document))
                .allMatch(value -> LiveObjects.of(value).line(100).contains("tea"));
    }
}
