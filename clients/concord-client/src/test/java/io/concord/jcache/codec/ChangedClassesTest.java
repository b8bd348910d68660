package io.concord.jcache.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.cache.codec.Codecs;
import io.concord.cache.codec.filter.MethodClasses;
import io.concord.cache.codec.filter.SerialSettings;
import io.concord.cache.codec.values.TaggedValueCodec;
import io.concord.cache.codec.values.ValueCodec;
import io.concord.core.model.Value;
import io.concord.jcache.api.UndecodableException;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Two releases of an application read each other's puts. The reader finds its own classes under the writer's names. */
@SuppressWarnings({"serial", "unused", "HidingField"}) // The classes are written as applications write them.
class ChangedClassesTest {
    private static final ValueCodec<Object> CODEC = codec("io.concord.**");

    static final class Release1 {
        record Line(String item, int count, List<Integer> sizes) {}

        record Note(List<String> parts) {}

        record Stock(int count) implements Serializable {}

        static class Cart {
            String owner = "alice";
            List<Object> parts = new ArrayList<>();
        }

        static class Order implements Serializable {
            private static final long serialVersionUID = 1;
            String item = "tea";
        }

        abstract static class Base implements Serializable {
            int id = 1;
        }

        static class Customer extends Base {
            int id = 2;
        }

        static class Supplier extends Base {}

        static class Address {
            String city = "Oslo";
        }

        static class Token implements Serializable {
            private static final long serialVersionUID = 1;
        }

        static class Checked {}
    }

    static final class Release2 {
        enum Status {
            OPEN
        }

        record Coupon(Status status, Object owner) {}

        record Line(Set<Long> sizes, long count, boolean isGift, String item) {}

        record Note(List<Long> parts) {}

        record Stock(long count) implements Serializable {}

        static class Cart {
            List<Coupon> coupons = new ArrayList<>();
            String owner = "alice";
            List<Object> parts = new ArrayList<>();
        }

        static class Order implements Serializable {
            private static final long serialVersionUID = 1;
            String item = "tea";
            Object added = new Coupon(Status.OPEN, this);
        }

        abstract static class Base implements Serializable {
            int id;
            List<String> tags = List.of("new");
        }

        static class Customer extends Base {
            int id;
        }

        static class Supplier extends Base {
            int id;
        }

        static class Address implements Serializable {
            String city = "Rome";
        }

        static class Token implements Serializable {
            private static final long serialVersionUID = 2;
        }

        static class Checked implements Serializable {
            private void readObject(ObjectInputStream in) throws IOException {
                throw new IOException("invalid");
            }
        }
    }

    @Test
    void components_are_matched_by_name_and_numbers_keep_their_value() {
        var first = new Release1.Line("tea", 2, List.of(7));
        var second = new Release2.Line(Set.of(7L), 2, false, "tea");

        assertThat(read(first, Object.class)).isEqualTo(second);
        assertThat(read(second, Object.class)).isEqualTo(first);
        assertThat(read(new Release1.Stock(3), Object.class)).isEqualTo(new Release2.Stock(3));
        assertThat(read(3, Long.class)).isEqualTo(3L);
    }

    @Test
    void a_new_field_of_a_bean_has_its_initial_value() {
        var cart = new Release1.Cart();
        cart.owner = "bob";

        var copy = read(cart, Release2.Cart.class);

        assertThat(copy.owner).isEqualTo("bob");
        assertThat(copy.coupons).isEmpty();
    }

    @Test
    void a_field_of_an_absent_class_is_skipped_and_the_objects_that_it_shares_are_kept() {
        var cart = cartWithCoupon();

        var copy = (Release1.Cart) read(List.of(cart), List.class).get(0);

        assertThat(copy.parts).hasSize(4).startsWith(new Release1.Note(List.of()), copy);
        assertThat(copy.parts.subList(2, 4)).usingRecursiveComparison().isEqualTo(cart.parts.subList(2, 4));
    }

    @Test
    void a_serializable_class_skips_a_field_whose_class_is_absent_or_not_allowed() {
        var order = new Release2.Order();
        assertThat(read(order, Release1.Order.class).item).isEqualTo("tea");

        order.added = new Release2.Checked();
        assertThat(codec(Release1.Order.class.getName()).decode(written(order))).isInstanceOf(Release1.Order.class);
        assertThat(read(new Release1.Order(), Release2.Order.class).added).isNull();
    }

    @Test
    void a_serializable_class_without_a_uid_is_read_like_a_bean() {
        var copy = read(new Release1.Customer(), Release2.Customer.class);

        assertThat(List.of(((Release2.Base) copy).id, copy.id)).containsExactly(1, 2);
        assertThat(copy.tags).containsExactly("new");
    }

    @Test
    void a_bean_can_become_serializable() {
        assertThat(read(new Release1.Address(), Release2.Address.class).city).isEqualTo("Oslo");
        assertThat(read(new Release2.Address(), Release1.Address.class).city).isEqualTo("Rome");
    }

    @Test
    void a_load_of_a_changed_class_is_a_miss() {
        assertThat(List.of(new Release1.Cart(), new Release1.Order(), new Release1.Customer(), cartWithCoupon()))
                .allSatisfy(value -> assertThat(CODEC.decodeResult(written(value), Object.class))
                        .isNull());
    }

    @Test
    void an_unreadable_put_names_its_remedy() {
        assertThat(List.of(
                        new Release1.Token(),
                        new Release1.Checked(),
                        new Release1.Supplier(),
                        new Release1.Note(List.of("tea")),
                        new Release2.Stock(Long.MAX_VALUE),
                        List.of(Release2.Status.OPEN)))
                .allSatisfy(value -> assertThatThrownBy(() -> read(value, Object.class))
                        .isInstanceOf(UndecodableException.class)
                        .hasMessageContaining("evict the entry"));
        assertThatThrownBy(() -> read("tea", Long.class)).hasMessageContaining("does not fit");
    }

    @Test
    void the_filter_applies_to_the_parts_and_superclasses_of_a_changed_class() {
        var strict =
                codec("!" + Release2.Base.class.getName() + ";!" + Release1.Note.class.getName() + ";io.concord.**");

        assertThat(List.of(new Release1.Customer(), cartWithCoupon()))
                .allSatisfy(value -> assertThatThrownBy(() -> strict.decode(written(value)))
                        .hasMessageContaining("serial-filter rejects it"));
    }

    @Test
    void a_damaged_put_is_read_or_undecodable() {
        var stored = written(cartWithCoupon());
        var random = new Random(Long.getLong("random.seed", 1));
        for (int i = 0; i < 500; i++) {
            var bytes = stored.toByteArray();
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            try {
                assertThat(CODEC.decode(Value.of(bytes, stored.contentType()))).isNotNull();
            } catch (UndecodableException e) {
                assertThat(e).message().isNotBlank();
            }
        }
    }

    private static Release2.Cart cartWithCoupon() {
        var cart = new Release2.Cart();
        var shared = new Release2.Note(List.of());
        cart.coupons.add(new Release2.Coupon(Release2.Status.OPEN, shared));
        cart.parts.addAll(List.of(shared, cart, Map.of(TimeUnit.DAYS, LocalDate.EPOCH), new long[][] {{7}}));
        return cart;
    }

    private static <T> T read(Object ofOtherRelease, Class<T> type) {
        return type.cast(CODEC.decodePut(written(ofOtherRelease), type));
    }

    private static Value written(Object value) {
        var text = new String(CODEC.encode(value).toByteArray(), StandardCharsets.ISO_8859_1);
        var swapped =
                text.contains("Release1") ? text.replace("Release1", "Release2") : text.replace("Release2", "Release1");
        return Value.of(swapped.getBytes(StandardCharsets.ISO_8859_1), TaggedValueCodec.CONTENT_TYPE);
    }

    private static ValueCodec<Object> codec(String filter) {
        return new Codecs(
                        ChangedClassesTest.class.getClassLoader(),
                        SerialSettings.defaults().withFilter(filter))
                .allowing(new MethodClasses(), () -> true)
                .values(Object.class);
    }
}
