package io.concord.jcache.hibernate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.cache.codec.Codecs;
import io.concord.cache.codec.filter.SerialSettings;
import io.concord.cache.codec.values.ValueCodec;
import io.concord.jcache.codec.Labelled;
import java.io.Serializable;
import java.util.List;
import java.util.UUID;
import org.hibernate.bytecode.enhance.spi.LazyPropertyInitializer;
import org.hibernate.cache.spi.entry.ReferenceCacheEntryImpl;
import org.hibernate.property.access.internal.PropertyAccessStrategyBackRefImpl;
import org.junit.jupiter.api.Test;

class SharedRowsTest {
    private static final UUID LABEL = new UUID(1, 2);

    private final ValueCodec<Object> codec = new Codecs(
                    getClass().getClassLoader(),
                    SerialSettings.defaults().withFilter("org.hibernate.cache.**;io.concord.**"))
            .values(Object.class);

    record Lossy(int number) implements Serializable {
        Object readResolve() {
            if (number < 0) {
                throw new IllegalStateException("negative");
            }
            return new Lossy(0);
        }
    }

    @Test
    void the_markers_of_hibernate_come_back_as_themselves() {
        var row = new Labelled(
                List.of(LazyPropertyInitializer.UNFETCHED_PROPERTY, PropertyAccessStrategyBackRefImpl.UNKNOWN), LABEL);

        assertThat(codec.decodeResult(codec.encodeResult(row, Object.class), Object.class))
                .isEqualTo(row);
    }

    @Test
    void a_row_that_would_change_is_refused() {
        var row = new Labelled(new Object[] {"alice", new Lossy(1)}, LABEL);

        assertThatThrownBy(() -> codec.encodeResult(row, Object.class))
                .hasMessageContaining("would not come back equal");
    }

    @Test
    void a_row_that_its_classes_cannot_read_is_a_miss() {
        assertThat(codec.decodeResult(codec.encode(new Labelled(new Lossy(-1), LABEL)), Object.class))
                .isNull();
    }

    @Test
    void a_reference_is_refused_with_the_setting_that_helps() {
        var row = new Labelled(new ReferenceCacheEntryImpl("alice", null), LABEL);

        assertThatThrownBy(() -> codec.encodeResult(row, Object.class)).hasMessageContaining("values=local");
    }
}
