package io.concord.it.transactions;

import io.concord.it.transactions.ShopApplication.CacheAdvice;
import io.concord.it.transactions.Table.Access;
import java.util.HashSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs random requests in three instances, one after the other. Counts their loads of local values, and those of an ideal cache in each
 * instance, which loses exactly the keys that a request changes.
 */
public final class LoadCount {
    public static final String IDEAL_LOADS = "ideal loads";

    private static final int INSTANCES = 3;
    private static final int REQUESTS = 1_500;
    private static final List<Item> ITEMS = List.of(Item.LOCAL_PRICE, Item.LOCAL_PAGE_OF_LOCAL_PRICE);

    private final List<Instance> instances;
    private final Random random;

    /** The sets are the ideal cache. */
    private record Instance(Shop shop, Set<Item> prices, Set<Item> pages) {}

    private LoadCount(List<Shop> shops, long seed) {
        this.instances = shops.stream()
                .map(shop -> new Instance(shop, new HashSet<>(), new HashSet<>()))
                .toList();
        this.random = new Random(seed);
    }

    static Report run(CacheAdvice advice, long seed) {
        var contexts = Stream.generate(() -> ShopApplication.start(advice))
                .limit(INSTANCES)
                .toList();
        try {
            var shops = contexts.stream()
                    .map(context -> context.getBean(Shop.class))
                    .toList();
            var count = new LoadCount(shops, seed);
            for (int request = 0; request < REQUESTS; request++) {
                count.request(count.oneOf(count.instances), count.oneOf(ITEMS), count.oneOf(List.of(Access.values())));
            }
            return shops.stream().map(shop -> shop.recorder().take()).reduce(Report.EMPTY, Report::plus);
        } finally {
            contexts.forEach(context -> context.close());
        }
    }

    private void request(Instance instance, Item item, Access access) {
        var shop = instance.shop();
        Runnable read = () -> read(instance, item, access);
        switch (random.nextInt(12)) {
            case 0 -> change(instance, item, access);
            case 1 -> {
                shop.reads().priceOrRefresh(item.id, access, true);
                instance.prices().add(item);
            }
            case 2 -> {
                shop.writes().putPrice(item.id, shop.table().read(item.id, Access.JDBC), access);
                instance.prices().add(item);
            }
            case 3, 4, 5 -> failWithoutWriting(shop, read);
            case 6, 7 -> shop.inTransaction(Isolation.REPEATABLE_READ, transaction -> read.run());
            case 8 -> shop.inView(read);
            default -> read.run();
        }
    }

    private void read(Instance instance, Item item, Access access) {
        var shop = instance.shop();
        var read = oneOf(Shop.Read.of(item));
        boolean loadsPage = read.isPage() && instance.pages().add(item);
        boolean loadsPrice = (loadsPage || !read.isPage()) && instance.prices().add(item);
        shop.recorder().add(IDEAL_LOADS, (loadsPage ? 1 : 0) + (loadsPrice ? 1 : 0));
        shop.recorder()
                .expect(
                        read + " of " + item,
                        shop.call(read, item, access),
                        shop.table().read(item.id, access));
    }

    private void change(Instance writer, Item item, Access access) {
        boolean puts = random.nextBoolean();
        boolean commits = random.nextInt(4) != 0;
        writer.shop().inTransaction(Isolation.READ_COMMITTED, transaction -> {
            var writes = writer.shop().writes();
            if (puts) {
                writes.putPrice(item.id, random.nextLong(), access);
            } else {
                writes.evictPrice(item.id, random.nextLong(), access);
            }
            if (item.hasPage()) {
                writes.evictPage(item.id);
            }
            if (!commits) {
                transaction.setRollbackOnly();
            }
        });
        for (var instance : instances) {
            instance.prices().remove(item);
            instance.pages().remove(item);
        }
        if (puts && commits) {
            writer.prices().add(item);
        }
    }

    private static void failWithoutWriting(Shop shop, Runnable read) {
        var readOnly = new TransactionTemplate(shop.transactions());
        readOnly.setReadOnly(true);
        try {
            readOnly.executeWithoutResult(transaction -> {
                read.run();
                throw new NoSuchElementException();
            });
        } catch (NoSuchElementException notFound) {
            shop.recorder().add(Report.ROLLBACKS, 1);
        }
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
