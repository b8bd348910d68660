package io.concord.server.service.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.access.Grant;
import io.concord.core.access.Grantee;
import io.concord.core.access.Identity;
import io.concord.core.access.KeyPattern;
import io.concord.core.access.NamespacePattern;
import io.concord.core.access.Permission;
import io.concord.core.access.Rule;
import io.concord.core.access.Verb;
import io.concord.core.model.Author;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import io.concord.core.state.KeyspaceView;
import io.concord.server.service.AccessControl;
import io.concord.server.service.Caller;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The events that a watcher receives, step by step in a single thread. */
class PumpTest {
    private final Store store = new Store();
    private final RecordingSink sink = new RecordingSink();
    private final List<CutReason> cuts = new CopyOnWriteArrayList<>();
    private long dispatched;

    @Test
    void a_new_watcher_receives_the_events_since_its_revision_and_then_a_progress_event() throws IOException {
        store.put("a", "1");
        store.put("a", "2");
        store.put("b", "3");
        store.delete("a");
        var watcher = watcher(Filters.key("a"), 2);

        assertThat(step(watcher)).isEqualTo(Pump.Result.DONE);

        assertThat(sink.received()).containsExactly("2 put a", "4 delete a", "mark 4");
        assertThat(watcher.next()).isEqualTo(5);
    }

    @Test
    void a_watcher_receives_nothing_before_the_revision_that_it_asked_for() throws IOException {
        store.put("a", "1");
        var watcher = watcher(Filters.EVERYTHING, 3);

        step(watcher);
        store.put("a", "2");
        watcher.backlog().add(2);
        step(watcher);
        store.put("a", "3");
        watcher.backlog().add(3);
        step(watcher);

        assertThat(sink.received()).containsExactly("mark 2", "3 put a");
    }

    @Test
    void a_commit_that_is_added_to_the_backlog_twice_is_sent_once() throws IOException {
        var watcher = watcher(Filters.EVERYTHING, 1);
        step(watcher);
        store.put("a", "1");
        watcher.backlog().add(1);
        watcher.backlog().addEverything();
        step(watcher);
        watcher.backlog().add(1);

        step(watcher);

        assertThat(sink.news()).containsExactly("1 put a");
    }

    @Test
    void a_watcher_receives_only_the_event_types_that_it_asked_for() throws IOException {
        store.put("a", "1");
        store.delete("a");

        step(watcher(Filters.only(EventType.DELETE), 1));

        assertThat(sink.news()).containsExactly("2 delete a");
    }

    @Test
    void all_events_of_a_commit_are_sent_together() throws IOException {
        store.putTogether("a/1", "b", "a/2");

        step(watcher(Filters.prefix("a/"), 1));

        assertThat(sink.news()).containsExactly("1 put a/1, put a/2");
    }

    @Test
    void an_entry_that_expires_causes_an_event() throws IOException {
        store.putFor(100, "a");
        store.pass(1_000);

        step(watcher(Filters.only(EventType.EXPIRE), 1));

        assertThat(sink.news()).containsExactly("2 expire a");
    }

    @Test
    void a_progress_event_names_a_revision_that_did_not_concern_the_watcher() throws IOException {
        var watcher = watcher(Filters.key("a"), 1);
        step(watcher);
        store.put("b", "1");
        dispatched = 1;
        watcher.requestProgress();

        step(watcher);

        assertThat(sink.received()).containsExactly("mark 0", "mark 1");
        assertThat(watcher.next()).isEqualTo(2);
    }

    @Test
    void a_step_ends_at_the_byte_limit_and_the_next_one_continues() throws IOException {
        for (var i = 0; i < 5; i++) {
            store.put("a", "x");
        }
        sink.countEachCommitAs(Pump.STEP_BYTES / 2);
        var watcher = watcher(Filters.EVERYTHING, 1);
        var pump = pump(watcher);

        assertThat(pump.step(System::nanoTime)).isEqualTo(Pump.Result.MORE);
        assertThat(sink.revisions()).containsExactly(1L, 2L);
        assertThat(pump.step(System::nanoTime)).isEqualTo(Pump.Result.MORE);
        assertThat(pump.step(System::nanoTime)).isEqualTo(Pump.Result.DONE);
        assertThat(sink.revisions()).containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void a_step_through_exact_revisions_ends_at_the_byte_limit_too() throws IOException {
        var watcher = watcher(Filters.EVERYTHING, 1);
        var pump = pump(watcher);
        pump.step(System::nanoTime);
        for (var i = 1; i <= 3; i++) {
            watcher.backlog().add(store.put("a", "x"));
        }
        sink.countEachCommitAs(Pump.STEP_BYTES);

        assertThat(pump.step(System::nanoTime)).isEqualTo(Pump.Result.MORE);
        watcher.backlog().add(store.put("a", "x"));
        assertThat(pump.step(System::nanoTime)).isEqualTo(Pump.Result.MORE);
        assertThat(pump.step(System::nanoTime)).isEqualTo(Pump.Result.DONE);
        assertThat(pump.step(System::nanoTime)).isEqualTo(Pump.Result.DONE);
        assertThat(sink.revisions()).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void a_watcher_that_is_behind_the_history_is_cut_with_the_revision_to_resume_at() throws IOException {
        var watcher = watcher(Filters.EVERYTHING, 1);
        step(watcher);
        store.put("a", "1");
        store.put("a", "2");
        watcher.backlog().add(1);
        watcher.backlog().add(2);
        store.forgetRevision(1);

        assertThat(step(watcher)).isEqualTo(Pump.Result.OVER);

        assertThat(sink.received()).containsExactly("mark 0", "cut compacted 1");
        assertThat(cuts).containsExactly(CutReason.COMPACTED);
    }

    @Test
    void the_end_of_a_watch_is_sent_before_waiting_events() throws IOException {
        store.put("a", "1");
        var watcher = watcher(Filters.EVERYTHING, 1);
        watcher.end(EndReason.TOKEN_EXPIRED);

        assertThat(step(watcher)).isEqualTo(Pump.Result.OVER);

        assertThat(sink.received()).containsExactly("end token-expired 1");
    }

    /** The rules change after the step has begun. */
    @Test
    void events_that_newer_rules_forbid_are_not_sent() throws IOException {
        var alice =
                new Caller(Identity.of(new Author("", "alice"), List.of("staff")), Optional.empty(), Optional.empty());
        var permissions = List.of(Permission.of(Verb.WATCH, Namespace.DEFAULT, KeyRange.prefix("a")));
        var watcher =
                new Watcher(Filters.EVERYTHING, new WatchPermit(alice, new AccessControl(), permissions, 0), sink, 1);
        var pump = new Pump(watcher, this::viewBeforeTheRulesChange, () -> dispatched, cuts::add);

        assertThat(pump.step(System::nanoTime)).isEqualTo(Pump.Result.DONE);
        assertThat(pump.step(System::nanoTime)).isEqualTo(Pump.Result.OVER);

        assertThat(sink.received()).containsExactly("mark 0", "end forbidden 1");
    }

    @Test
    void a_watcher_that_is_behind_resumes_elsewhere_while_the_node_loads_a_snapshot() throws IOException {
        store.put("a", "1");
        var watcher = watcher(Filters.EVERYTHING, 1);
        store.unload();

        assertThat(step(watcher)).isEqualTo(Pump.Result.OVER);

        assertThat(sink.received()).containsExactly("end node-stopping 1");
    }

    private KeyspaceView viewBeforeTheRulesChange() {
        var view = store.localView();
        if (view.rules().isEmpty()) {
            var grant = new Grant(NamespacePattern.ALL, new KeyPattern("b**"), Set.of(Verb.WATCH));
            store.put(new Rule("watchers", List.of(new Grantee.Group("staff")), List.of(grant)));
            store.put("a", "1");
        }
        return view;
    }

    private Watcher watcher(WatchFilter filter, long fromRevision) {
        return new Watcher(filter, Filters.permit(Caller.ANONYMOUS), sink, fromRevision);
    }

    private Pump.Result step(Watcher watcher) throws IOException {
        return pump(watcher).step(System::nanoTime);
    }

    private Pump pump(Watcher watcher) {
        return new Pump(watcher, store::localView, () -> dispatched, cuts::add);
    }
}
