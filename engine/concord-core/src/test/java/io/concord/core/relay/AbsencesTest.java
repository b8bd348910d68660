package io.concord.core.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.Samples;
import io.concord.core.command.Command;
import io.concord.core.command.Origin;
import io.concord.core.format.FormatLevel;
import io.concord.core.model.Namespace;
import io.concord.core.model.RequestId;
import io.concord.core.operation.Notice;
import io.concord.core.operation.Subscribe;
import io.concord.core.state.Keyspace;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A follower learns from the log which writers have vanished, so that it can clear their caches as the next leader. */
class AbsencesTest {
    private static final List<Namespace> CACHES = List.of(new Namespace("prices"));

    private final Keyspace keyspace = new Keyspace();
    private final Absences absences = new Absences();
    private final WriterCaches nextLeader = new WriterCaches(absences);
    private final long id;
    private int requests;

    AbsencesTest() {
        keyspace.reach(FormatLevel.FIFTH);
        subscribe(Subscribe.JOIN, "shop", CACHES);
        id = keyspace.view().subscriptions().all().iterator().next().id();
        apply(new Command.Dismiss(0, List.of(id), List.of()));
    }

    @Test
    void the_caches_of_a_removed_writer_are_cleared_once_after_a_minute() {
        remove();

        assertThat(nextLeader.due(50_000)).isEmpty();
        assertThat(nextLeader.due(60_000)).extracting(Notice.Part::namespace).isEqualTo(CACHES);
        assertThat(nextLeader.due(61_000)).isEmpty();
    }

    @Test
    void a_removed_reader_clears_nothing() {
        apply(new Command.Dismiss(0, List.of(id), List.of(id)));

        assertThat(nextLeader.due(60_000)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_writer_that_unsubscribes_clears_nothing(boolean wasRemoved) {
        if (wasRemoved) {
            remove();
        }

        subscribe(id, "shop", List.of());

        assertThat(nextLeader.due(60_000)).isEmpty();
    }

    @Test
    void a_follower_forgets_an_absence_that_the_leader_has_handled() {
        remove();

        absences.follow(keyspace.view().subscriptions(), 70_000);

        assertThat(nextLeader.due(70_000)).isEmpty();
    }

    @Test
    void another_client_cannot_end_the_absence() {
        remove();

        subscribe(id, "other", List.of());

        assertThat(nextLeader.due(60_000)).hasSize(1);
    }

    private void remove() {
        apply(new Command.Dismiss(0, List.of(), List.of(id)));
    }

    private void subscribe(long subscriber, String client, List<Namespace> caches) {
        var origin = new Origin(Samples.ALICE, new RequestId("request-" + ++requests), 0, 0);
        var write =
                new Command.Write(origin, Command.Write.NO_DEADLINE, new Subscribe(subscriber, client, caches, true));
        apply(new Command.Batch(List.of(write)));
    }

    private void apply(Command command) {
        keyspace.apply(0, command);
        absences.applied(command);
        absences.follow(keyspace.view().subscriptions(), 0);
    }
}
