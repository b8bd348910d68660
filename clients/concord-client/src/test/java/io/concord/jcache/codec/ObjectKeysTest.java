package io.concord.jcache.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.concord.cache.codec.Codecs;
import io.concord.cache.codec.filter.SerialSettings;
import io.concord.cache.codec.keys.KeyCodec;
import io.concord.cache.codec.keys.LongKeys;
import io.concord.core.model.Key;
import io.concord.core.model.Value;
import io.concord.jcache.api.UndecodableException;
import io.concord.jcache.codec.Samples.Color;
import java.io.Serializable;
import java.net.MalformedURLException;
import java.net.URL;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import javax.cache.CacheException;
import org.jspecify.annotations.Nullable;
import org.jsr107.ri.annotations.DefaultGeneratedCacheKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests keys whose classes Java serialization cannot write. */
class ObjectKeysTest {
    private static final String PREFIX = "v:io.concord.jcache.codec.ObjectKeysTest$";
    private static final SerialSettings SETTINGS = SerialSettings.defaults().withFilter("io.concord.jcache.codec.*");

    private final KeyCodec<Object> codec = codec(Object.class, SETTINGS);

    @Test
    void an_object_is_written_by_its_fields_from_the_superclass_down() {
        var key = new Query(7, "tea, green", "a", "b");

        assertThat(codec.encode(key).text()).isEqualTo(PREFIX + "Query(l:7,0:,y:(s:a,s:b),s:tea~, green)");
        assertThat(codec.decode(codec.encode(key))).isEqualTo(key);
        assertThat(codec.encode(new Query(8, "tea, green", "a", "b"))).isNotEqualTo(codec.encode(key));
    }

    @Test
    void a_field_that_equals_ignores_is_left_out_even_if_it_cannot_be_written() {
        var loaded = new Entity(7);
        loaded.note = Thread.currentThread();

        assertThat(codec.encode(loaded)).isEqualTo(codec.encode(new Entity(7)));
    }

    @Test
    void an_entity_that_is_equal_only_to_itself_is_refused() {
        assertThatExceptionOfType(CacheException.class)
                .isThrownBy(() -> codec.encode(new Entity(0)))
                .withMessageContaining("is not equal to itself after it was written and read");
    }

    @Test
    void a_serializable_class_with_a_field_that_is_not_is_written_by_its_fields() {
        var key = new Wish(Optional.of("red"));

        assertThat(codec.encode(key).text()).isEqualTo(PREFIX + "Wish(o:(s:red))");
    }

    @Test
    void a_constant_without_equals_is_written_by_its_name_and_another_instance_is_refused() {
        assertThat(codec.encode(All.INSTANCE).text()).isEqualTo(PREFIX + "All(s:INSTANCE)");
        assertThat(codec.decode(codec.encode(All.INSTANCE))).isSameAs(All.INSTANCE);
        assertThatExceptionOfType(CacheException.class)
                .isThrownBy(() -> codec.encode(new All()))
                .withMessageContainingAll("ObjectKeysTest$All", "has no equals");
    }

    @Test
    void collections_are_read_as_the_types_that_a_key_declares() {
        var key = new Choice(
                new TreeSet<>(Set.of(2, 1)),
                EnumSet.noneOf(Color.class),
                new EnumMap<>(Map.of(Color.RED, 1)),
                new ConcurrentHashMap<>(Map.of("a", 1)));

        assertThat(codec.decode(codec.encode(key))).isEqualTo(key);
    }

    /** Otherwise a stranger in the store could create objects of all allowed classes, past their constructors. */
    @Test
    void a_cache_reads_only_classes_that_it_has_written_or_declares() {
        var key = new Query(7, "tea");
        var name = codec.encode(key);

        assertThatExceptionOfType(UndecodableException.class)
                .isThrownBy(() -> codec(Object.class, SETTINGS).decode(name))
                .withMessageContaining("only if it has written such a key itself");
        assertThat(codec(Query.class, SerialSettings.defaults()).decode(name)).isEqualTo(key);
    }

    @Test
    void neither_a_subtype_nor_a_serializable_class_counts_as_declared() {
        var query = codec.encode(new Query(7, "tea"));
        var wish = codec.encode(new Wish(Optional.empty()));

        assertThatExceptionOfType(UndecodableException.class)
                .isThrownBy(() -> codec(Entity.class, SETTINGS).decode(query));
        assertThatExceptionOfType(UndecodableException.class)
                .isThrownBy(() -> codec(Wish.class, SETTINGS).decode(wish));
    }

    /** Otherwise a stranger could make the client look up any name in DNS. */
    @Test
    void a_url_is_read_only_by_a_cache_that_uses_urls() {
        var url = Samples.url("https://localhost/a?b=c#d");
        var name = new Key("B:https://localhost/a?b=c#d");

        assertThatExceptionOfType(UndecodableException.class).isThrownBy(() -> codec.decode(name));
        assertThat(codec.encode(url)).isEqualTo(name);
        assertThat(codec.decode(name)).isEqualTo(url);
        assertThat(codec(URL.class, SETTINGS).decode(name)).isEqualTo(url);
    }

    @Test
    void a_url_with_the_text_of_another_one_is_refused() throws MalformedURLException {
        var url = new URL("http", "127.0.0.1", "0/x");

        assertThatExceptionOfType(CacheException.class).isThrownBy(() -> codec.encode(url));
    }

    @Test
    void a_class_that_stores_its_hash_code_is_refused() {
        assertThatExceptionOfType(CacheException.class)
                .isThrownBy(() -> codec.encode(new Hashed(Color.RED)))
                .withMessageContaining("uses the field hash, which equals ignores");
    }

    @Test
    void a_set_whose_element_has_no_hash_code_is_undecodable() {
        codec.encode(new Wish(Optional.empty()));

        assertThatExceptionOfType(UndecodableException.class)
                .isThrownBy(() -> codec.decode(new Key("k:(" + PREFIX + "Wish(0:))")));
    }

    /** Its serialized form is too long, so it has been stored by its arguments. */
    @Test
    void a_long_key_of_arguments_keeps_its_form() {
        var key = new DefaultGeneratedCacheKey(new Object[] {"x".repeat(50_000), 1});

        var stored = codec.beside(codec.encode(key), key, Value.of(new byte[0], "a/b"));

        assertThat(LongKeys.textOf(codec.encode(key), stored)).startsWith("g:(s:xx");
    }

    @Test
    void the_message_names_all_classes_that_are_not_allowed() {
        assertThatExceptionOfType(CacheException.class)
                .isThrownBy(() ->
                        codec(Object.class, SerialSettings.defaults()).encode(List.of(new Entity(1), All.INSTANCE)))
                .withMessageContaining("serial-filter=io.concord.jcache.codec.ObjectKeysTest$All;"
                        + "io.concord.jcache.codec.ObjectKeysTest$Entity");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Entity()",
                "Entity(s:a,0:)",
                "Entity(0:,0:)",
                "Entity(l:7,s:ignored)",
                "Entity(l:0,0:,0:)",
                "All(s:X)"
            })
    void fields_that_no_cache_wrote_are_undecodable(String rest) {
        codec.encode(List.of(new Entity(7), All.INSTANCE));

        assertThatExceptionOfType(UndecodableException.class).isThrownBy(() -> codec.decode(new Key(PREFIX + rest)));
    }

    private static <K> KeyCodec<K> codec(Class<K> type, SerialSettings settings) {
        return new Codecs(ObjectKeysTest.class.getClassLoader(), settings).keys(type);
    }

    /** Compares ids, as entities of JPA do. One without an id is equal only to itself. */
    private static class Entity {
        final long id;

        @SuppressWarnings("unused")
        @Nullable Object note;

        Entity(long id) {
            this.id = id;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return this == other || (other instanceof Entity entity && id != 0 && id == entity.id);
        }

        @Override
        public int hashCode() {
            return Long.hashCode(id);
        }
    }

    private static final class Query extends Entity {
        private final String text;
        private final String[] tags;

        Query(long id, String text, String... tags) {
            super(id);
            this.text = text;
            this.tags = tags;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Query query
                    && id == query.id
                    && text.equals(query.text)
                    && Arrays.equals(tags, query.tags);
        }

        @Override
        public int hashCode() {
            return Objects.hash(id, text);
        }
    }

    private static final class Wish implements Serializable {
        private static final long serialVersionUID = 1;

        @SuppressWarnings("serial")
        private final Optional<String> colour;

        Wish(Optional<String> colour) {
            this.colour = colour;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Wish wish && colour.equals(wish.colour);
        }

        @Override
        public int hashCode() {
            return colour.hashCode();
        }
    }

    private static final class Hashed {
        private final Color color;
        private final int hash;

        Hashed(Color color) {
            this.color = color;
            this.hash = color.hashCode();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Hashed hashed && color == hashed.color;
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    private static final class All {
        static final All INSTANCE = new All();
    }

    private record Choice(
            SortedSet<Integer> sizes,
            EnumSet<Color> colors,
            EnumMap<Color, Integer> amounts,
            ConcurrentHashMap<String, Integer> others) {}
}
