package io.concord.jcache.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cache.codec.Codecs;
import io.concord.cache.codec.filter.SerialSettings;
import io.concord.cache.codec.keys.LocalKeys;
import io.concord.cache.codec.keys.ScalarKeys;
import io.concord.core.model.Key;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScalarKeysTest {
    private final LocalKeys keys = new Codecs(getClass().getClassLoader(), SerialSettings.defaults())
            .keys(Object.class)
            .ofLocalValues();

    /** With another fingerprint, an eviction would miss the loaded value. */
    private void assertLoadAndEvictionAgree(Object key) {
        var evicted = keys.name(key).name();
        var loaded = Objects.requireNonNull(LocalKeys.nameLater(key));

        assertThat(loaded.fingerprint()).as("the fingerprint of %s", evicted).isEqualTo(evicted.fingerprint());
        assertThat(loaded.name()).isEqualTo(evicted);
        assertThat(ScalarKeys.keyOf(evicted)).isEqualTo(key);
    }

    @Test
    void the_load_of_a_number_has_the_fingerprint_of_its_eviction() {
        Stream.<Object>of(0, 0L, 9, 10, 100L, -1, Integer.MIN_VALUE, Integer.MAX_VALUE, Long.MIN_VALUE, Long.MAX_VALUE)
                .forEach(this::assertLoadAndEvictionAgree);
        var random = new Random(1);
        for (int i = 0; i < 1_000; i++) {
            long number = random.nextLong() >> random.nextInt(Long.SIZE);
            assertLoadAndEvictionAgree(number);
            assertLoadAndEvictionAgree((int) number);
        }
    }

    @Test
    void the_load_of_a_text_has_the_fingerprint_of_its_eviction() {
        Stream.of("", ":", "7", "l:7", "[a,b]\\", "\0\n", "Größe", "😀", "€".repeat(339))
                .forEach(this::assertLoadAndEvictionAgree);
    }

    @Test
    void other_keys_get_their_names_at_once() {
        for (var key : List.<Object>of("€".repeat(341), "\ud800", (short) 7, 7.0, List.of(7))) {
            assertThat(LocalKeys.nameLater(key)).isNull();
            assertThat(ScalarKeys.keyOf(keys.name(key).name())).isNull();
        }
    }

    @Test
    void a_name_that_no_cache_has_written_has_no_key() {
        assertThat(Stream.of("l", "l:", "l:x", "i:3000000000").map(Key::new).map(ScalarKeys::keyOf))
                .containsOnlyNulls();
    }
}
