package io.concord.contract.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.contract.transactions.Shop.Form;
import io.concord.contract.transactions.Shop.Manager;
import io.concord.contract.transactions.Shops.Link;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A transaction changes the cache for work that an inner transaction has committed. */
class InnerTransactionsTest {
    @AutoClose
    private final Shops shops = new Shops();

    private Shop startWithPriceOf10(Adapter adapter) {
        shops.database.insert(1);
        var shop = shops.start(Link.HEALTHY, adapter.shop);
        shop.change(Form.EVICTS, 1, 10);
        assertThat(shop.price(1)).isEqualTo(10);
        return shop;
    }

    private static int priceElsewhere(Shop shop) {
        return CompletableFuture.supplyAsync(() -> shop.price(1)).join();
    }

    static Stream<Arguments> changes() {
        return Stream.of(Adapter.values())
                .flatMap(adapter -> Stream.of(Form.EVICTS, Form.PUTS).map(form -> Arguments.of(adapter, form)));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void each_step_reads_what_the_step_before_has_committed(Adapter adapter, Form form) {
        var shop = startWithPriceOf10(adapter);

        shop.within(Manager.DATABASE, () -> {
            for (int step = 0; step < 3; step++) {
                shop.withinNew(() -> shop.write(1, shop.price(1) - 1));
                shop.changeCache(form, 1, shops.database.committed(1));
            }
            assertThat(priceElsewhere(shop)).isEqualTo(7);
        });

        assertThat(shops.database.committed(1)).isEqualTo(7);
        assertThat(shop.price(1)).isEqualTo(7);
    }

    @ParameterizedTest
    @MethodSource("changes")
    void each_step_without_a_transaction_reads_what_the_step_before_has_written(Adapter adapter, Form form) {
        var shop = startWithPriceOf10(adapter);

        shop.within(Manager.DATABASE, () -> {
            for (int step = 0; step < 3; step++) {
                shop.outside(() -> shop.write(1, shop.price(1) - 1));
                shop.changeCache(form, 1, shops.database.committed(1));
            }
        });

        assertThat(shops.database.committed(1)).isEqualTo(7);
    }

    @ParameterizedTest
    @EnumSource(names = "CDI_WITHOUT_EVENTS", mode = EnumSource.Mode.EXCLUDE)
    void the_first_eviction_acts_at_once_even_if_the_step_has_used_no_cache(Adapter adapter) {
        var shop = startWithPriceOf10(adapter);
        var other = shops.start(Link.HEALTHY, adapter.shop);
        other.price(1);

        shop.within(Manager.DATABASE, () -> {
            shop.withinNew(() -> shop.write(1, 9));
            shop.changeCache(Form.EVICTS, 1, 9);

            assertThat(priceElsewhere(other)).isEqualTo(9);
        });
    }

    @ParameterizedTest
    @EnumSource(names = "CDI_WITHOUT_EVENTS", mode = EnumSource.Mode.EXCLUDE)
    void an_inner_transaction_costs_an_earlier_put_no_load(Adapter adapter) {
        var shop = startWithPriceOf10(adapter);

        shop.within(Manager.DATABASE, () -> {
            shop.change(Form.PUTS, 1, 5);
            shop.withinNew(() -> shop.price(1));
        });

        shop.write(1, 6);
        assertThat(shop.price(1)).as("the value of the put").isEqualTo(5);
    }

    @ParameterizedTest
    @EnumSource
    void a_put_stays_private_before_an_inner_transaction_and_in_the_threads_next_transaction(Adapter adapter) {
        var shop = startWithPriceOf10(adapter);
        shop.within(Manager.DATABASE, () -> {
            shop.price(1);
            shop.withinNew(() -> shop.price(1));
        });

        shop.within(Manager.DATABASE, () -> {
            shop.change(Form.PUTS, 1, 5);
            assertThat(priceElsewhere(shop)).isEqualTo(10);
            shop.withinNew(() -> assertThat(shop.price(1)).isEqualTo(10));
        });

        assertThat(shop.price(1)).isEqualTo(5);
    }
}
