package io.concord.core.linearizability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HistoryTest {
    private final AtomicLong clock = new AtomicLong();
    private final History history = new History(clock::incrementAndGet);

    @Test
    void a_call_without_an_answer_has_an_unknown_outcome() {
        history.begin("alice", "colour", Action.put("red"), "r1");

        assertThat(history.operations())
                .containsExactly(new Operation(
                        "alice", "colour", Action.put("red"), "r1", 1, Operation.NEVER, new Result.Unknown()));
    }

    @Test
    void times_are_read_from_the_clock_of_the_history() {
        var call = history.begin("alice", "colour", Action.get(), "r1");
        var lost = history.begin("bob", "colour", Action.delete(), "r2");

        call.returned(new Result.Absent(0));
        lost.unknownUntil(9);

        assertThat(history.operations())
                .containsExactly(
                        new Operation("alice", "colour", Action.get(), "r1", 1, 3, new Result.Absent(0)),
                        new Operation("bob", "colour", Action.delete(), "r2", 2, 9, new Result.Unknown()));
    }

    @Test
    void a_result_that_does_not_fit_the_action_is_refused() {
        var call = history.begin("alice", "colour", Action.get(), "r1");

        assertThatThrownBy(() -> call.returned(new Result.Written(1))).hasMessageContaining("no answer to get");
    }

    @Test
    void a_run_with_too_few_answers_in_a_phase_is_refused() {
        history.phase("calm");
        history.begin("alice", "colour", Action.get(), "r1").returned(new Result.Absent(0));
        history.begin("alice", "colour", Action.get(), "r2").returned(new Result.Absent(0));
        history.phase("storm");
        history.begin("alice", "colour", Action.get(), "r3").returned(new Result.Absent(0));
        history.begin("alice", "colour", Action.put("red"), "r4").unknown();
        history.begin("alice", "colour", Action.put("red"), "r5").returned(new Result.NotApplied());

        assertThatCode(() -> Load.requireAnswered(history, 1)).doesNotThrowAnyException();
        assertThatThrownBy(() -> Load.requireAnswered(history, 2)).hasMessageContaining("{storm=1}");
    }

    @Test
    void a_run_without_phases_is_refused() {
        assertThatThrownBy(() -> Load.requireAnswered(history, 1)).hasMessageContaining("no phase at all");
    }
}
