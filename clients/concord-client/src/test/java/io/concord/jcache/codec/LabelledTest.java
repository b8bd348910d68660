package io.concord.jcache.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cache.codec.Codecs;
import io.concord.cache.codec.filter.SerialSettings;
import io.concord.cache.codec.text.KeyTags;
import io.concord.cache.codec.values.ValueCodec;
import java.io.ByteArrayInputStream;
import java.io.ObjectInputStream;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LabelledTest {
    private static final Labelled ALICE = new Labelled("alice", new UUID(1, 2));

    private final ValueCodec<Object> codec =
            new Codecs(LabelledTest.class.getClassLoader(), SerialSettings.defaults()).values(Object.class);

    @Test
    void a_value_keeps_its_label() {
        assertThat(codec.decode(codec.encode(ALICE))).isEqualTo(ALICE);
    }

    @Test
    void the_steps_of_a_released_client_read_the_value_alone() throws Exception {
        var bytes = new ByteArrayInputStream(codec.encode(ALICE).toByteArray());

        assertThat(bytes.read()).isEqualTo(KeyTags.SERIALIZED);
        try (var in = new ObjectInputStream(bytes)) {
            assertThat(in.readObject()).isEqualTo("alice");
            assertThat(in.read()).isNegative();
        }
    }

    @Test
    void a_value_that_ends_like_a_label_has_none() {
        byte[][] value = {codec.encode(ALICE).toByteArray()};

        assertThat(codec.decode(codec.encode(value))).isEqualTo(value);
    }
}
