package io.concord.core.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.Samples;
import io.concord.core.command.Command;
import io.concord.core.format.FormatLevel;
import io.concord.core.model.Author;
import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Invalidated;
import io.concord.core.operation.Notice;
import io.concord.core.operation.PolledCache;
import io.concord.core.operation.Position;
import io.concord.core.operation.Subscribe;
import io.concord.core.protocol.batch.BatchOperation.Listen;
import io.concord.core.protocol.batch.BatchOperation.Notify;
import io.concord.core.protocol.batch.BatchOutcome.PollResponse;
import io.concord.core.state.Dismissals;
import io.concord.core.state.Keyspace;
import io.concord.core.state.Subscriptions;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The leader relays notices, and keeps the promises of a writer that dies or has met an outage. */
class NoticeBoardTest {
    private static final Namespace PRICES = new Namespace("prices");
    private static final int TEA = 77;
    private static final List<Notice.Part> OF_TEA = List.of(new Notice.Part(PRICES, List.of(TEA)));
    private static final Notice EVICTION = new Notice(Notice.PLAIN, OF_TEA, List.of());

    private final Keyspace keyspace = new Keyspace();
    private final Client writer;
    private final Client reader;
    private NoticeBoard board;
    private long now;

    NoticeBoardTest() {
        keyspace.reach(FormatLevel.FIFTH);
        board = new NoticeBoard(1, view(), now);
        writer = new Client("writer", PRICES);
        reader = new Client("reader", PRICES);
    }

    private final class Client {
        final String name;
        final long id;
        Position seen = Position.BEGINNING;
        long delivered;

        Client(String name, Namespace cache) {
            this.name = name;
            var join = Samples.write(name, 1, new Subscribe(Subscribe.JOIN, name, List.of(cache), true));
            this.id = ((DataOutcome.Subscribed) keyspace.apply(0, join).reply().outcome()).subscriber();
            board.advance(view());
            read();
        }

        Listen listen() {
            return new Listen(id, name, seen, List.of(), false, delivered);
        }

        /** Confirms the last answer, and takes the next. */
        PollResponse read() {
            board.heard(listen(), Samples.ALICE, now);
            var news = board.answer(listen(), Samples.ALICE, view());
            seen = news.position();
            return news;
        }

        PolledCache readCache() {
            return read().caches().get(0);
        }

        void deliver() {
            delivered = read().recovery();
            read();
        }

        NoticeBoard.Posted post(Notice notice) {
            return board.post(request(List.of(notice), List.of()), Samples.ALICE, now)
                    .orElseThrow();
        }

        Notify request(List<Notice> notices, List<Long> ends) {
            return new Notify(listen(), board.term(), notices, ends, true);
        }
    }

    @Test
    void a_notice_waits_only_for_the_other_subscribers_of_its_caches() {
        var stranger = new Client("stranger", new Namespace("pages"));

        var posted = writer.post(EVICTION);

        assertThat(List.of(writer, stranger)).noneMatch(client -> board.hasChanges(client.listen(), view()));
        assertThat(board.hasChanges(reader.listen(), view())).isTrue();
        assertThat(keys(reader.readCache().noticed())).containsExactly(TEA);
        assertThat(board.isConfirmed(posted)).isFalse();
        assertThat(reader.read().caches()).isEmpty();
        assertThat(board.isConfirmed(posted)).isTrue();
    }

    @Test
    void another_term_or_another_caller_confirms_nothing() {
        var posted = writer.post(EVICTION);

        reader.seen = new Position(0, 2, Long.MAX_VALUE);
        board.heard(reader.listen(), Samples.ALICE, now);
        reader.seen = new Position(0, 1, Long.MAX_VALUE);
        board.heard(reader.listen(), new Author("https://issuer.example", "mallory"), now);

        assertThat(board.isConfirmed(posted)).isFalse();
        assertThat(board.withNotices(reader.id, Dismissals.Heard.NEVER))
                .matches(heard -> heard.notice() < heard.noticeDue());
        dismiss(List.of(reader.id), List.of());
        assertThat(board.isConfirmed(posted)).as("after the suspension").isFalse();
        dismiss(List.of(), List.of(reader.id));
        assertThat(board.isConfirmed(posted)).isTrue();
    }

    @Test
    void announced_keys_stay_blocked_until_the_end_drops_them_again() {
        writer.post(new Notice(5, OF_TEA, List.of()));
        assertThat(keys(reader.readCache().open())).containsExactly(TEA);

        board.post(writer.request(List.of(), List.of(5L)), Samples.ALICE, now);

        var after = reader.readCache();
        assertThat(keys(after.noticed())).containsExactly(TEA);
        assertThat(after.open().isEmpty()).isTrue();
    }

    @Test
    void an_eviction_on_crash_is_applied_at_each_step_of_its_writers_death() {
        writer.post(new Notice(5, List.of(), OF_TEA));
        run(500);
        assertThat(reader.read().caches()).isEmpty();

        dismiss(List.of(writer.id), List.of());
        assertThat(keys(reader.readCache().noticed())).containsExactly(TEA);
        dismiss(List.of(), List.of(writer.id));
        assertThat(keys(reader.readCache().noticed())).containsExactly(TEA);
        run(Notice.OPEN_MILLIS_MAX);
        assertThat(keys(reader.readCache().noticed())).containsExactly(TEA);
        run(Notice.OPEN_MILLIS_MAX);
        assertThat(reader.read().caches()).isEmpty();
    }

    @Test
    void open_announcements_are_limited() {
        var large = List.of(
                new Notice.Part(PRICES, IntStream.range(0, 60_000).boxed().toList()));

        var accepted = IntStream.rangeClosed(1, 5)
                .mapToObj(id -> writer.request(List.of(new Notice(id, large, List.of())), List.of()))
                .map(request -> board.post(request, Samples.ALICE, now).isPresent());

        assertThat(accepted).containsExactly(true, true, true, true, false);
        assertThat(reader.readCache().noticed().all())
                .as("a clear for the forgotten notices")
                .isPositive();
    }

    @Test
    void a_new_leader_keeps_the_values_once_all_subscribers_have_delivered() {
        board = new NoticeBoard(2, view(), now);
        board.served(now);

        reader.deliver();
        assertThat(board.awaitsOthers(reader.listen())).isTrue();
        assertThat(reader.read().recovery()).isNotZero();
        writer.deliver();

        var news = reader.read();
        assertThat(news.recovery()).isZero();
        assertThat(news.caches()).isEmpty();
    }

    @Test
    void an_outage_drops_the_caches_of_a_subscriber_that_does_not_return() {
        now += 4_000;
        run(100);
        reader.deliver();
        assertThat(reader.read().recovery()).isNotZero();

        run(3_000);

        var news = reader.read();
        assertThat(news.recovery()).isZero();
        assertThat(news.caches().get(0).noticed().all()).isPositive();
    }

    @Test
    void a_delivery_during_the_outage_does_not_count() {
        now += 4_000;
        board.pulse(now);
        writer.delivered = writer.read().recovery();

        run(100);
        writer.read();
        reader.deliver();
        assertThat(reader.read().recovery()).isNotZero();

        writer.deliver();
        assertThat(reader.read().recovery()).isZero();
    }

    @Test
    void a_client_without_a_subscription_drops_the_values_of_an_earlier_term() {
        board = new NoticeBoard(2, view(), now);
        var request = new Listen(Subscribe.JOIN, "late", reader.seen, List.of(PRICES), true, 0);

        var news = board.answer(request, Samples.ALICE, view());

        assertThat(news.caches().get(0).noticed().all()).isPositive();
    }

    @Test
    void the_usual_wait_for_each_subscriber_is_known() {
        for (long millis : List.of(20L, 20L, 900L, 20L, 20L)) {
            assertThat(board.lagsMillis(now)).isEmpty();
            writer.post(EVICTION);
            reader.read();
            now += millis;
            reader.read();
        }

        assertThat(board.lagsMillis(now)).isEqualTo(Map.of(reader.id, 20L));
    }

    private void run(long millis) {
        for (long end = now + millis; now < end; now += 100) {
            board.served(now);
            board.pulse(now);
        }
    }

    private void dismiss(List<Long> suspended, List<Long> removed) {
        keyspace.apply(0, new Command.Dismiss(0, suspended, removed));
        board.advance(view());
        run(100);
    }

    private static List<Integer> keys(Invalidated invalidated) {
        return invalidated.slots().stream().map(Invalidated.Slot::fingerprint).toList();
    }

    private Subscriptions view() {
        return keyspace.view().subscriptions();
    }
}
