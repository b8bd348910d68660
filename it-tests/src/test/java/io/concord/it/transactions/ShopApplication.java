package io.concord.it.transactions;

import io.concord.it.OtherJvm;
import io.concord.spring.ConcordCacheManager;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.Cache;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Runs commands, and answers each with a {@link Report}. An unexpected exception ends the process. */
public final class ShopApplication {
    /** The command that compares every cached method with the database. */
    public static final String CHECK = "check";

    /** The command that clears all caches. */
    public static final String CLEAR = "clear";

    /** The command that runs a {@link LoadCount}. The advice and a seed follow it. */
    public static final String COUNT_LOADS = "count-loads";

    private static final int ITEMS_EACH_ROUND = 2;
    private static final int WRITERS = 2;
    private static final int WRITES_EACH_THREAD = 2;
    private static final int READERS = 2;
    private static final int READS_EACH_THREAD = 3;

    /** Hibernate would log each conflict. The field keeps the logger and its level alive. */
    private static final Logger HIBERNATE_LOG = Logger.getLogger("org.hibernate");

    /** The place of the cache's advice, relative to that of the transaction. */
    public enum CacheAdvice {
        OUTSIDE,
        INSIDE,
        NONE
    }

    private final BeanFactory beans;
    private final Shop shop;

    private ShopApplication(BeanFactory beans) {
        this.beans = beans;
        this.shop = beans.getBean(Shop.class);
    }

    /** Takes the JDBC URL and the {@link CacheAdvice}. */
    public static void main(String[] arguments) throws IOException {
        HIBERNATE_LOG.setLevel(Level.SEVERE);
        System.setProperty(ShopConfiguration.URL, arguments[0]);
        System.setProperty("concord.client.timeout-millis", "60000");
        System.setProperty("concord.client.caches.local-*.contents", "private");
        try (var context = start(CacheAdvice.valueOf(arguments[1]))) {
            OtherJvm.answer(new ShopApplication(context)::execute);
        }
    }

    static AnnotationConfigApplicationContext start(CacheAdvice advice) {
        var context = new AnnotationConfigApplicationContext();
        context.register(ShopConfiguration.class);
        switch (advice) {
            case OUTSIDE -> context.register(ShopCaching.Outside.class);
            case INSIDE -> context.register(ShopCaching.Inside.class);
            case NONE -> {}
        }
        context.refresh();
        return context;
    }

    /** Returns the command that runs a few requests on each thread. JVMs with the same seed compete for the same items. */
    public static String round(Workload workload, long seed, int jvm) {
        return workload + " " + seed + " " + jvm;
    }

    private String execute(String command) {
        var words = command.split(" ", -1);
        switch (words[0]) {
            case CHECK -> shop.check();
            case COUNT_LOADS -> {
                return LoadCount.run(CacheAdvice.valueOf(words[1]), Long.parseLong(words[2]))
                        .line();
            }
            case CLEAR ->
                beans.getBeanProvider(ConcordCacheManager.class)
                        .ifAvailable(manager -> manager.getConcordCaches().forEach(Cache::invalidate));
            default ->
                run(Workload.valueOf(words[0]), new Random(Long.parseLong(words[1])), Integer.parseInt(words[2]));
        }
        return shop.recorder().take().line();
    }

    private void run(Workload workload, Random random, int jvm) {
        var shuffled = new ArrayList<>(Item.ALL);
        Collections.shuffle(shuffled, random);
        var items = shuffled.stream().limit(ITEMS_EACH_ROUND).sorted().toList();
        var seeds = new Random(random.nextLong() + jvm);
        var threads = new ArrayList<CompletableFuture<Void>>();
        for (int writer = 0; writer < WRITERS; writer++) {
            threads.add(begin(new Requests(shop, items, seeds.nextLong()), workload.writers(), WRITES_EACH_THREAD));
        }
        for (int reader = 0; reader < READERS; reader++) {
            threads.add(begin(new Requests(shop, items, seeds.nextLong()), workload.readers(), READS_EACH_THREAD));
        }
        CompletableFuture.allOf(threads.toArray(CompletableFuture<?>[]::new)).join();
    }

    private static CompletableFuture<Void> begin(Requests requests, List<Consumer<Requests>> kinds, int count) {
        return CompletableFuture.runAsync(
                () -> requests.run(kinds, count), task -> new Thread(task, "requests").start());
    }
}
