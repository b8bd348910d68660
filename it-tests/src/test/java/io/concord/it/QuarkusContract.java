package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs two instances of a Quarkus application. These tests hold with both presets. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class QuarkusContract {
    private final String preset;
    private final String[] buildArguments;
    private String buildLog;
    QuarkusShops shops;
    WebProcess writer;
    WebProcess reader;

    /** The id of this test's rows. */
    String id;

    QuarkusContract(String preset, String... buildArguments) {
        this.preset = preset;
        this.buildArguments = buildArguments;
    }

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        shops = new QuarkusShops(getClass().getSimpleName());
        var project = QuarkusShops.project("quarkus-cache", directory);
        buildLog = project.build(buildArguments);
        writer = shops.start(project, "-Dconcord.client.preset=" + preset);
        reader = shops.start(project, "-Dconcord.client.preset=" + preset);
        writer.awaitAnswer("read/price?id=none");
        reader.awaitAnswer("read/price?id=none");
    }

    @AfterAll
    void stop() throws SQLException {
        shops.close();
    }

    @BeforeEach
    void insertRows() throws SQLException {
        id = UUID.randomUUID().toString();
        shops.insert(id);
    }

    final String call(WebProcess instance, String step) {
        return callAsync(instance, step).join();
    }

    final CompletableFuture<String> callAsync(WebProcess instance, String step) {
        return instance.getAsync(step + (step.contains("?") ? "&id=" : "?id=") + id);
    }

    final void awaitArrivals(WebProcess instance, int calls) {
        await().atMost(WebProcess.TIMEOUT)
                .until(() -> Integer.parseInt(instance.get("gate/arrived?gate=" + id)) >= calls);
    }

    /** Holds calls at their gate while other work runs. */
    private List<String> during(WebProcess instance, List<String> steps, Runnable work) {
        var held = steps.stream()
                .map(step -> callAsync(instance, step + (step.contains("?") ? "&gate=" : "?gate=") + id))
                .toList();
        try {
            awaitArrivals(instance, steps.size());
            work.run();
        } finally {
            instance.get("gate/open?gate=" + id);
        }
        return held.stream().map(CompletableFuture::join).toList();
    }

    final int loadsOf(WebProcess instance, Runnable work) {
        int before = Integer.parseInt(instance.get("read/loads"));
        work.run();
        return Integer.parseInt(instance.get("read/loads")) - before;
    }

    @Test
    void the_example_of_the_guide_is_current_after_each_change() throws IOException {
        assertThat(Files.readString(Path.of("src/quarkus-cache/src/main/java/shop/Catalog.java")))
                .containsIgnoringWhitespaces(
                        Examples.of("docs/caches/quarkus.md", "java").get(0));
        for (int price = 0; price < 50; price++) {
            call(writer, "write/item?v=" + price);

            assertThat(call(reader, "read/item")).isEqualTo(Integer.toString(price));
        }
        awaitHit("read/item");
    }

    @ParameterizedTest
    @CsvSource({"'', old", "absent-, null"})
    void a_result_is_loaded_once(String prefix, String price) {
        assertThat(loadsOf(
                        reader,
                        () -> assertThat(Stream.generate(() -> reader.get("read/price?id=" + prefix + id))
                                        .limit(20))
                                .containsOnly(price)))
                .isOne();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"transactional", "around", "around-all", "outer", "later", "failing", "put", "put-in-transaction"
            })
    void a_read_during_a_change_leaves_no_stale_value(String change) {
        var both = List.of(writer, reader);

        during(
                writer,
                List.of("write/" + change),
                () -> assertThat(both).map(each -> call(each, "read/price")).containsOnly("old"));

        assertThat(both).map(each -> call(each, "read/price")).containsOnly("new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"price", "session", "snapshot"})
    void a_load_of_older_data_never_undoes_a_change(String load) {
        assertThat(during(reader, List.of("read/" + load), () -> call(writer, "write/transactional")))
                .containsExactly("old");

        assertThat(call(reader, "read/price")).isEqualTo("new");
    }

    @ParameterizedTest
    @CsvSource({"put, 0", "put-in-transaction, 0", "and-read, 1"})
    void a_change_causes_no_needless_load(String change, int loads) {
        assertThat(loadsOf(writer, () -> {
                    call(writer, "write/" + change);
                    call(writer, "read/price");
                }))
                .isEqualTo(loads);
    }

    @Test
    void a_rollback_leaves_no_uncommitted_value() {
        assertThat(call(writer, "read/rollback")).isEqualTo("new");
        assertThat(call(writer, "read/price")).isEqualTo("old");
    }

    @Test
    void the_eviction_of_a_composite_key_spares_the_other_keys() {
        Runnable readAll = () -> IntStream.range(0, 10).forEach(size -> call(reader, "read/pair?v=" + size));
        readAll.run();

        call(writer, "write/pair?v=3");

        assertThat(loadsOf(reader, readAll)).isOne();
    }

    @Test
    void several_annotations_act_together_and_a_cache_of_caffeine_stays_local() {
        Runnable readAll = () -> Stream.of("all", "pair", "own").forEach(step -> call(reader, "read/" + step));
        readAll.run();

        call(writer, "write/all");
        assertThat(loadsOf(reader, readAll)).isEqualTo(2);
        call(reader, "write/all");
        assertThat(loadsOf(reader, readAll)).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cart", "refill"})
    void a_put_stays_until_a_filter_of_another_instance_evicts_it(String put) {
        call(reader, "write/" + put);
        assertThat(call(reader, "read/cart")).isEqualTo("new");
        assertThat(call(reader, "read/carts")).contains(id);

        call(writer, "write/cart-if");

        assertThat(call(reader, "read/cart")).isEqualTo("absent");
    }

    @Test
    void the_put_of_an_incomplete_future_stores_its_value() {
        call(reader, "write/cart?gate=" + id);
        reader.get("gate/open?gate=" + id);

        await().until(() -> call(reader, "read/cart"), "new"::equals);
    }

    @Test
    void the_expiry_of_caffeine_applies() {
        var first = call(reader, "read/brief");

        await().until(() -> !call(reader, "read/brief").equals(first));
    }

    @Test
    void a_lock_timeout_ends_the_wait_for_another_load() {
        during(
                reader,
                List.of("read/locked"),
                () -> assertThat(callAsync(reader, "read/locked")).succeedsWithin(Duration.ofSeconds(15)));
    }

    @Test
    void a_lock_timeout_also_ends_the_wait_for_the_own_uni() {
        assertThat(call(reader, "uni/hanging?v=ann")).startsWith("second ann/");
    }

    @Test
    void a_uni_loads_and_evicts_in_the_context_of_its_request() {
        assertThat(call(reader, "uni/get?v=ann")).endsWith("/ann/loop ann/loop");
        assertThat(call(writer, "uni/drop?v=bob")).isEqualTo("done bob/loop");
        assertThat(call(reader, "uni/get?v=carol")).endsWith("/carol/loop carol/loop");
    }

    @Test
    void the_caller_of_an_evicting_uni_continues_on_the_worker_that_has_ended_it() {
        assertThat(call(writer, "uni/drop-on-worker?v=bob")).isEqualTo("done bob/worker");
    }

    @Test
    void the_caller_of_a_uni_that_evicts_and_caches_continues_where_it_would_with_caffeine() {
        assertThat(call(writer, "uni/put-on-worker?v=bob"))
                .startsWith("done bob/")
                .isEqualTo(call(writer, "uni/put-into-caffeine-on-worker?v=bob"));
    }

    @Test
    void an_evicting_method_may_set_the_interrupt_flag() {
        assertThat(call(writer, "write/interrupted")).isEqualTo("interrupted true");
    }

    @Test
    void qute_caches_its_sections() {
        call(reader, "read/section?v=first");

        assertThat(call(reader, "read/section?v=second")).startsWith("first");
    }

    @ParameterizedTest
    @CsvSource({"shop.Book, 100s", "archive.archive.OldBook, 1h", "default-update-timestamps-region, never"})
    void a_region_has_the_idle_time_that_quarkus_would_give_it(String region, String time) {
        assertThat(call(reader, "read/idle?v=" + region)).contains(time);
    }

    @Test
    void the_callers_of_a_uni_share_one_load_and_keep_their_contexts() {
        var steps =
                IntStream.range(0, 30).mapToObj(tenant -> "uni/get?v=" + tenant).toList();
        var answers = new ArrayList<String>();

        assertThat(loadsOf(reader, () -> answers.addAll(during(reader, steps, () -> {}))))
                .isOne();

        assertThat(IntStream.range(0, 30))
                .allMatch(tenant -> answers.get(tenant).endsWith(" " + tenant + "/loop"));
    }

    @Test
    void all_workers_can_wait_for_one_uni() {
        assertThat(during(reader, Collections.nCopies(8, "read/awaited?v=ann"), () -> {}))
                .allMatch(answer -> answer.endsWith("/ann/worker"));
    }

    @Test
    void a_failed_uni_is_not_cached() {
        assertThat(call(reader, "uni/fail?v=ann")).startsWith("failed");
        assertThat(call(reader, "uni/get?v=bob")).contains("/bob/loop ");
    }

    @Test
    void a_cancelled_caller_leaves_its_load_to_the_next_caller() {
        assertThat(call(reader, "uni/cancel?v=ann&gate=" + id)).startsWith("cancelled");
        reader.get("gate/open?gate=" + id);

        assertThat(call(reader, "uni/get?v=bob")).endsWith(" bob/loop");
    }

    @ParameterizedTest
    @CsvSource({"book, book", "book, books", "query, book", "old-book, old-book"})
    void the_caches_of_hibernate_hit_and_are_current(String read, String write) {
        awaitHit("read/" + read);

        call(writer, "write/" + write);

        assertThat(call(reader, "read/" + read)).isEqualTo("new");
    }

    final void awaitHit(String step) {
        await().atMost(WebProcess.TIMEOUT).until(() -> {
            var before = reader.get("read/statements");
            call(reader, step);
            return reader.get("read/statements").equals(before);
        });
    }

    @Test
    void the_configuration_follows_the_store() {
        try (var client = shops.store.connect()) {
            client.entries().put("config/shop/" + id, "hello");
        }

        await().until(() -> call(reader, "read/config"), "hello"::equals);
    }

    @Test
    void the_application_has_a_health_check_and_meters() {
        awaitHit("read/price");

        assertThat(reader.get("q/health/ready")).contains("concord");
        assertThat(reader.get("q/metrics"))
                .containsPattern("cache_gets_total.cache=\"prices\",result=\"hit\",?} [1-9]");
    }

    @Test
    void the_build_names_a_method_whose_end_is_unknown() {
        assertThat(buildLog)
                .contains("@CacheInvalidate of shop.Prices.dropUnseen acts when the method returns")
                .doesNotContain("is not tested with");
    }

    /** The request for the arrivals needs the only event loop. */
    @Test
    @Order(Order.DEFAULT + 1)
    void the_event_loop_answers_while_calls_wait_for_the_cluster() {
        var outage = shops.store.makeUnavailable();
        var eviction = callAsync(reader, "uni/drop?v=ann&gate=" + id);
        try (outage) {
            awaitArrivals(reader, 1);
            assertThat(eviction).isNotDone();
        }

        assertThat(eviction.join()).isEqualTo("done ann/loop");
    }
}
