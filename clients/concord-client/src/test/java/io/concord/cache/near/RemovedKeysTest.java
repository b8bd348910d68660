package io.concord.cache.near;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RemovedKeysTest {
    @Test
    void the_last_removals_are_remembered_once() {
        var removed = new RemovedKeys();

        IntStream.range(0, 150).forEach(key -> removed.add(key, 100));

        assertThat(IntStream.range(-1_000, 1_000).filter(removed::remove).toArray())
                .isEqualTo(IntStream.range(50, 150).toArray());
        assertThat(removed.remove(149)).isFalse();
    }
}
