package io.concord.server.service.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.model.Author;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.client.CacheCounts;
import io.concord.core.protocol.client.CacheCounts.Count;
import io.concord.core.protocol.client.ClientInstance;
import io.concord.core.protocol.client.InstanceReport;
import io.concord.core.protocol.client.InstanceReport.KeyKinds;
import io.concord.core.state.Subscriber;
import io.concord.server.service.cache.CacheReports.User;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CacheReportsTest implements CacheReports.Host {
    private static final Namespace PRICES = new Namespace("prices");
    private static final Author SHOP = new Author("", "shop");
    private static final Author BILLING = new Author("", "billing");
    private static final long MINUTE = CacheTrend.MINUTE_MILLIS;

    private long now = 1_000 * MINUTE;
    private long number;
    private long bytesMax = 64 << 10;
    private CacheReports reports = new CacheReports(this);

    @Override
    public long millis() {
        return now;
    }

    @Override
    public List<Subscriber> presentSubscribers() {
        return List.of(new Subscriber(
                1, SHOP, report("web-1", 0, 0).instance().clientName(5), List.of(PRICES), 0, false, true));
    }

    @Override
    public long reportBytesMax() {
        return bytesMax;
    }

    private InstanceReport report(String id, long hits, long misses, InstanceReport.Answer... answers) {
        var counts = CacheCounts.NONE.with(Count.HITS, hits).with(Count.MISSES, misses);
        return new InstanceReport(
                new ClientInstance(id, "shop", id, 7, "1"),
                ++number,
                List.of(new InstanceReport.Cache(
                        PRICES, "local", List.of(), counts, 0, "", false, List.of(), KeyKinds.UNKNOWN)),
                List.of(answers));
    }

    private CacheTrend afterMinutes(int minutes, long hits, long misses) {
        for (int i = 0; i < minutes; i++) {
            now += MINUTE;
            reports.accept(SHOP, report("web-1", hits, misses));
        }
        return reports.trend(PRICES, now);
    }

    @Test
    void a_fall_shows_at_once_and_until_the_cache_recovers() {
        assertThat(afterMinutes(90, 200_000, 10).fellAt()).isEmpty();

        var fallen = afterMinutes(1, 0, 1_000);

        assertThat(fallen.lastMinute().hitRate()).hasValue(0);
        assertThat(fallen.fellAt()).hasValue(59);
        assertThat(afterMinutes(9, 100, 900).fellAt()).hasValue(50);
        assertThat(afterMinutes(1, 990, 10).fellAt()).isEmpty();
        assertThat(afterMinutes(1, 0, 3).fellAt()).isEmpty();
        assertThat(afterMinutes(60, 0, 0).minutes()).allMatch(CacheCounts::isEmpty);
    }

    @Test
    void a_resent_report_counts_once_and_another_subject_has_its_own_instance() {
        var report = report("web-1", 5, 0);

        reports.accept(BILLING, report("web-1", 0, 1));
        reports.accept(SHOP, report);
        reports.received(SHOP, report);

        assertThat(reports.users(PRICES))
                .map(user -> user.author().subject() + user.recent().calls())
                .containsExactlyInAnyOrder("shop5", "billing1");
    }

    @Test
    void one_subject_leaves_room_for_others_and_silent_instances_give_theirs_up() {
        IntStream.range(0, 100).forEach(i -> reports.accept(SHOP, report("web-" + i, Long.MAX_VALUE, -1)));
        reports.accept(BILLING, report("batch", 0, 0));

        assertThat(reports.users(PRICES))
                .hasSizeBetween(20, 30)
                .map(User::author)
                .contains(BILLING);
        assertThat(reports.isIncomplete()).isTrue();
        assertThat(reports.trend(PRICES, now).recent().hitRate()).hasValue(1);

        now += MINUTE;
        assertThat(reports.users(PRICES)).noneMatch(User::isActive);
        reports.accept(SHOP, report("new", 0, 0));

        assertThat(reports.users(PRICES)).map(User::name).containsExactly("shop on new (pid 7)");
    }

    @Test
    void a_subscriber_is_asked_before_its_first_report_and_no_other_subject_can_answer() {
        var asked = reports.questions().ask(Set.of(PRICES), "4711");
        long id = reports.questions().about(PRICES::equals).get(0).id();

        reports.accept(BILLING, report("web-1", 0, 0, new InstanceReport.Answer(id, PRICES, "wrong")));
        reports.accept(SHOP, report("web-1", 0, 0, new InstanceReport.Answer(id, PRICES, "right")));

        assertThat(asked.toCompletableFuture().join().answers())
                .map(InstanceQuestions.Answer::text)
                .containsExactly("right");
        assertThat(reports.questions().about(namespace -> false)).isEmpty();
    }

    @Test
    void a_gigabyte_of_heap_holds_one_blue_green_deployment_after_the_other() {
        bytesMax = (1 << 30) / 16;
        reports = new CacheReports(this);
        var settings = Collections.nCopies(8, new InstanceReport.Setting("values", "local", "default"));
        var caches = IntStream.range(0, 20)
                .mapToObj(i -> new InstanceReport.Cache(
                        i == 0 ? PRICES : new Namespace("stock-" + i),
                        "local",
                        settings,
                        CacheCounts.NONE,
                        0,
                        "",
                        false,
                        List.of(),
                        KeyKinds.UNKNOWN))
                .toList();

        for (int release = 0; release < 3; release++) {
            for (int pod = 1_000 * release; pod < 1_000 * (release + 2); pod++) {
                reports.accept(
                        SHOP,
                        new InstanceReport(
                                new ClientInstance("web-" + pod, "shop", "", 7, "1"), ++number, caches, List.of()));
            }

            assertThat(reports.isIncomplete()).isFalse();
            assertThat(reports.users(PRICES).stream().filter(User::isActive).count())
                    .isEqualTo(2_000);
            now += MINUTE;
        }
    }

    @Test
    void the_equal_answers_of_a_fleet_all_find_room_and_it_does_not_hurry() {
        bytesMax = 16 << 20;
        reports = new CacheReports(this);
        IntStream.range(0, 2_000).forEach(i -> reports.accept(SHOP, report("web-" + i, 0, 0)));
        var asked = reports.questions().ask(Set.of(PRICES), "4711");
        var answer = new InstanceReport.Answer(
                reports.questions().about(PRICES::equals).get(0).id(), PRICES, "tea".repeat(400));

        IntStream.range(0, 2_000).forEach(i -> reports.accept(SHOP, report("web-" + i, 0, 0, answer)));

        assertThat(asked.toCompletableFuture().join().unanswered()).isEmpty();
        assertThat(reports.hurriedPauseMillis()).isEqualTo(InstanceReport.INTERVAL_MILLIS);
    }
}
