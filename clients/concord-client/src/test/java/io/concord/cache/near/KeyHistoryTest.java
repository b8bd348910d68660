package io.concord.cache.near;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyHistoryTest {
    private final KeyHistory history = new KeyHistory(1_000);

    @Test
    void the_last_stamp_of_a_key_is_returned_once() {
        history.put(0, 0xFFFF);
        history.put(0, 0);

        assertThat(history.remove(0)).isZero();
        assertThat(history.remove(0)).isEqualTo(KeyHistory.UNKNOWN);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, -31, 1 << 20})
    void keys_with_regular_hash_codes_are_kept_apart(int distance) {
        IntStream.range(0, 1_000).forEach(key -> history.put(key * distance, key));

        assertThat(IntStream.range(0, 1_000)
                        .filter(key -> history.remove(key * distance) == key)
                        .count())
                .isGreaterThan(970);
    }
}
