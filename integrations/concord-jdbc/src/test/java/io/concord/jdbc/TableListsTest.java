package io.concord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.EmbeddedConcord;
import io.concord.spring.ConcordCacheManager;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
@Tag("wide")
class TableListsTest {
    private static final String PRICE = "select price from product";
    private static final String RAISE = "update product set price = price + 1";

    private final Server database = new Server(Dialect.H2);
    private final EmbeddedConcord store = EmbeddedConcord.start();
    private final List<Instance> instances = new ArrayList<>();

    TableListsTest() throws Exception {
        database.run(List.of(
                "create table brand (id int primary key)",
                "create table product (price int, brand int references brand on delete cascade)",
                "insert into brand values (1)",
                "insert into product values (10, 1)"));
    }

    @AfterEach
    void stop() throws IOException {
        instances.forEach(Instance::close);
        store.close();
        database.close();
    }

    private Instance listing(String tables) {
        var instance = Instance.start(Instance.settings(store, database.url(), tables), List.of());
        instances.add(instance);
        return instance;
    }

    /** Returns an instance whose lists only the test updates. */
    private Instance withoutWatcher(String tables) {
        var instance = listing(tables);
        instance.bean(FollowerLifeCycle.class).destroy();
        return instance;
    }

    private static TableLists listsOf(Instance instance) {
        return instance.bean(ObservedDataSources.class).follower.lists;
    }

    private static long nanosIn(Duration time) {
        return System.nanoTime() + time.toNanos();
    }

    private static boolean evictsProducts(Instance writer) {
        var changes = writer.bean(ConcordCacheManager.class).tableChanges();
        long stamp = changes.stamp();
        writer.sql().update(RAISE);
        return changes.of("product").isChangedSince(stamp);
    }

    @Test
    void an_instance_evicts_a_table_that_only_the_next_release_lists(CapturedOutput log) {
        var old = listing("brand");
        var next = listing("brand,PUBLIC.Product");
        await().until(() -> log.getAll().contains("Other instances follow the tables [public.product]"));
        var restarted = listing("brand");

        next.fill(PRICE);
        old.sql().update(RAISE);
        assertThat(next.ask(PRICE)).isEqualTo("[11]");

        next.fill(PRICE);
        restarted.inTransaction(status -> restarted.sql().update("delete from brand"));
        assertThat(next.ask(PRICE)).isEqualTo("[]");
    }

    @Test
    void an_open_transaction_evicts_a_new_table_before_its_instance_has_read_the_list() {
        var old = withoutWatcher("brand");

        old.inTransaction(status -> {
            old.sql().update(RAISE);
            CompletableFuture.runAsync(() -> listing("product").fill(PRICE)).join();
        });

        assertThat(instances.get(1).ask(PRICE)).isEqualTo("[11]");
    }

    @Test
    void a_table_that_is_listed_during_a_commit_is_evicted_after_it() {
        var end = listsOf(withoutWatcher("brand")).commit(Set.of(), Set.of("product"), true);
        var next = listing("product");
        next.fill(PRICE);

        database.run(List.of(RAISE));
        end.run();

        assertThat(next.ask(PRICE)).isEqualTo("[11]");
    }

    @Test
    void an_instance_that_learns_of_a_table_late_evicts_its_earlier_writes() {
        var old = withoutWatcher("brand");
        var next = listing("product");
        next.fill(PRICE);
        database.run(List.of(RAISE));

        listsOf(old).update(System.nanoTime());

        assertThat(next.ask(PRICE)).isEqualTo("[11]");
    }

    @Test
    void a_table_costs_nothing_once_no_instance_renews_it() {
        var old = withoutWatcher("product");
        var next = withoutWatcher("brand");
        var mostOfTheTime = TableLists.TIME_TO_LIVE.minusMinutes(2);

        store.advance(mostOfTheTime);
        listsOf(old).update(nanosIn(mostOfTheTime));
        store.advance(mostOfTheTime);
        listsOf(next).update(nanosIn(mostOfTheTime.multipliedBy(2)));
        assertThat(evictsProducts(next)).isTrue();

        store.advance(mostOfTheTime);
        listsOf(next).update(nanosIn(mostOfTheTime.multipliedBy(3)));
        assertThat(evictsProducts(next)).isFalse();
    }

    @Test
    void an_instance_distrusts_its_list_before_the_cluster_forgets_it() {
        var lists = listsOf(withoutWatcher("product"));

        assertThat(lists.isOwnListKnown(System.nanoTime())).isTrue();
        assertThat(lists.isOwnListKnown(nanosIn(TableLists.TIME_TO_LIVE.minusSeconds(30))))
                .isFalse();
    }

    @Test
    void the_start_and_the_stop_of_an_instance_keep_the_values() {
        var running = listing("product");
        running.fill(PRICE);

        listing("product").close();

        assertThat(running.hits(PRICE)).isTrue();
    }

    @Test
    void methods_run_until_the_cluster_has_room_for_the_list(CapturedOutput log) {
        var old = listing("brand");
        limitLists("{\"maxEntries\":1}");
        var next = listing("brand,product");

        next.ask(PRICE);
        old.sql().update(RAISE);
        assertThat(next.ask(PRICE)).isEqualTo("[11]");
        assertThat(log).contains("concord.database.tables cannot be exchanged", "storage-full");

        old.sql().update(RAISE);
        old.close();
        limitLists("{\"maxEntries\":2}");
        await().until(() -> listsOf(next).isOwnListKnown(System.nanoTime()));
        next.fill(PRICE);
        assertThat(next.ask(PRICE)).isEqualTo("[12]");
    }

    private void limitLists(String limits) {
        var request = HttpRequest.newBuilder(URI.create(store.endpoint() + "/v1/namespaces/concord-tables-followed"))
                .header("Authorization", "Bearer " + store.token())
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(limits));
        var response = HttpClient.newHttpClient()
                .sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }
}
