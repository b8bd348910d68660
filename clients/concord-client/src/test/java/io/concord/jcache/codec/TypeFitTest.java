package io.concord.jcache.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cache.codec.reflect.Shapes;
import io.concord.cache.codec.serial.TypeFit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TypeFitTest {
    static class Entity<I extends Comparable<I>> {
        @Nullable I id;
    }

    static class Order extends Entity<Long> {}

    @Test
    void an_inherited_field_has_the_type_that_the_subclass_gives_it() throws Exception {
        var order = new Order();
        order.id = 7L;
        assertThat(TypeFit.fits(order, Order.class, new Shapes())).isTrue();

        Entity.class.getDeclaredField("id").set(order, "7");

        assertThat(TypeFit.fits(order, Order.class, new Shapes())).isFalse();
    }

    @Test
    void a_variable_without_an_argument_has_its_bound() {
        var variable = Entity.class.getTypeParameters()[0];

        assertThat(TypeFit.fits("7", variable, new Shapes())).isTrue();
        assertThat(TypeFit.fits(new Order(), variable, new Shapes())).isFalse();
    }
}
