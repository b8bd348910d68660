package io.concord.jcache.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cache.codec.Codecs;
import io.concord.cache.codec.filter.SerialSettings;
import io.concord.cache.codec.text.Texts;
import io.concord.cache.codec.values.TaggedValueCodec;
import io.concord.cache.objects.LiveObjects;
import io.concord.core.model.Author;
import io.concord.core.model.Entry;
import io.concord.core.model.Lifetime;
import io.concord.core.model.TextMatcher;
import io.concord.core.model.Value;
import io.concord.core.protocol.readable.Excerpt;
import io.concord.core.protocol.readable.ReadableKey;
import io.concord.core.protocol.readable.ReadableValue;
import io.concord.core.protocol.readable.Structure;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Members read the forms that the codecs write. */
class ReadableFormsTest {
    private final Codecs codecs =
            new Codecs(getClass().getClassLoader(), SerialSettings.defaults().withFilter("*"), 64);

    record Line(BigDecimal price, Optional<String> note) {}

    static class Order {
        String apiToken = "hunter2";
        List<Object> parts = new ArrayList<>();

        @Override
        public String toString() {
            throw new AssertionError("the reader must not run the application's code");
        }
    }

    @Test
    void a_value_that_is_not_serializable_reads_the_same_from_the_store_and_from_memory() {
        var line = new Line(new BigDecimal("19.90"), Optional.of("gift"));
        var order = new Order();
        order.parts.addAll(List.of(line, order, Map.of("again", line)));
        var text = "Line{price=19.90, note=Optional(\"gift\")}";

        assertThat(shown(ReadableValue.of(codecs.values(Object.class).encode(order))))
                .isEqualTo("Order{apiToken=(hidden), parts=[" + text + ", (cycle), Map{again=" + text + "}]}")
                .isEqualTo(shown(LiveObjects.of(order)));
    }

    @Test
    void a_long_key_is_searched_to_its_end() {
        var keys = codecs.keys(Object.class);
        var key = List.of("tea".repeat(2000), 4711);
        var value =
                keys.beside(keys.encode(key), key, codecs.values(Object.class).encode(1.5));
        var entry = new Entry(keys.encode(key), value, 1, 1, 1, Author.CONCORD, 1, Lifetime.FOREVER);

        assertThat(ReadableKey.of(entry).contains(new TextMatcher("\", 4711]"))).isTrue();
        assertThat(shown(ReadableValue.of(value))).isEqualTo("1.5");
    }

    @Test
    void damaged_forms_still_give_text() {
        var order = new Order();
        order.parts.addAll(List.of(order, new Line(BigDecimal.TEN, Optional.empty())));
        var plain = new Codecs(codecs.loader(), codecs.settings());
        var samples = List.of(
                plain.values(Object.class).encode(order),
                codecs.values(Object.class).encode(order));
        long seed = Long.getLong("random.seed", 1);
        var random = new Random(seed);
        for (int i = 0; i < 2_000; i++) {
            var bytes = samples.get(i % 2).toByteArray();
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();

            var text = shown(ReadableValue.of(Value.of(bytes, TaggedValueCodec.CONTENT_TYPE)));

            assertThat(Texts.isWellFormed(text)).as("seed %d", seed).isTrue();
        }
    }

    private static String shown(Structure value) {
        return Excerpt.of(value, entity -> List.of()).line(500);
    }
}
