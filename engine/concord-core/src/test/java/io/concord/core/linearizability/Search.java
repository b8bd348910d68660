package io.concord.core.linearizability;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an order of the steps on one key that explains all answers. It uses the algorithm of Wing and Gong with the memory
 * of Lowe ("Testing for linearizability", 2017), in which a position consists of the steps taken and the state after them.
 *
 * <p>Four rules limit the search without losing an order that exists. Observations are taken as soon as they fit. Writes of known
 * revision are taken in the order of their revisions. A write of unknown outcome is taken only if the very next step needs its
 * effect; otherwise the order without it is as good. Of equivalent writes with unknown outcomes, the one with the earliest
 * deadline goes first.
 */
final class Search {
    private static final int POSITIONS_MAX = 2_000_000;

    private final Step[] certain;
    private final Step.Write[] doubtful;
    private final Step.Write[] writes;
    private final boolean[] required;
    private final int requiredCount;
    private final Set<Mark> seen = new HashSet<>();
    private final Deque<Position> open = new ArrayDeque<>();
    private Position deepest;

    /**
     * A position of the search.
     *
     * @param done the steps taken, by index: first the certain steps, then the doubtful ones
     * @param writesDone how many of the writes of known revision are taken
     * @param latest the latest invocation of the steps taken; a step that returned before it can no longer happen
     */
    private record Position(BitSet done, State state, int requiredDone, int writesDone, long latest) {}

    /** Identifies a position in few bytes, so that it is searched only once. All certain steps before {@code first} are taken. */
    private record Mark(int first, BitSet doneAfter, BitSet doubtsDone, State state) {}

    /** A possible next step and its index. */
    private record Move(int index, Step step) {}

    private Search(List<Step> certain, List<Step.Write> doubtful, long until) {
        this.certain = certain.stream()
                .filter(step -> step.invoked() <= until)
                .filter(step -> step instanceof Step.Write || step.returned() <= until)
                .toArray(Step[]::new);
        this.doubtful =
                doubtful.stream().filter(step -> step.invoked() <= until).toArray(Step.Write[]::new);
        this.writes = certainWrites();
        this.required = new boolean[this.certain.length];
        var count = 0;
        for (var i = 0; i < required.length; i++) {
            required[i] = this.certain[i].returned() <= until;
            count += required[i] ? 1 : 0;
        }
        this.requiredCount = count;
        this.deepest = new Position(new BitSet(), State.INITIAL, 0, 0, Long.MIN_VALUE);
    }

    private Step.Write[] certainWrites() {
        var found = new ArrayList<Step.Write>();
        for (var step : certain) {
            if (step instanceof Step.Write write) {
                found.add(write);
            }
        }
        found.sort(Comparator.comparingLong(Step::entryRevision));
        return found.toArray(Step.Write[]::new);
    }

    /**
     * Searches for an order that explains all answers up to a moment. Operations that were under way at that moment may be part
     * of the order or not.
     */
    static Search run(KeySteps steps, long until) {
        var search = new Search(steps.certain(), steps.doubtful(), until);
        search.run();
        return search;
    }

    /** Returns whether there is an order that explains all answers. */
    boolean isExplained() {
        return deepest.requiredDone() == requiredCount;
    }

    /** Returns the state after the longest order that was found. */
    State lastState() {
        return deepest.state();
    }

    /** Returns how many operations the longest order explains. */
    int explained() {
        return deepest.requiredDone();
    }

    /** Returns when the first answer arrived that the longest order does not explain. */
    long explainedBefore() {
        var first = Operation.NEVER;
        for (var i = 0; i < certain.length; i++) {
            if (!deepest.done().get(i)) {
                first = Math.min(first, certain[i].returned());
            }
        }
        return first;
    }

    /** Returns the operations that would have to come next but do not fit, in the order of their invocation. */
    List<Operation> unexplained() {
        return enabled(deepest).stream().map(move -> move.step().operation()).toList();
    }

    /** Returns the last writes of the longest order, and the writes of unknown outcome that could come next. */
    List<Operation> background(int writesMax) {
        var operations = new ArrayList<Operation>();
        for (var i = Math.max(0, deepest.writesDone() - writesMax); i < deepest.writesDone(); i++) {
            operations.add(writes[i].operation());
        }
        enabledIndeterminate(deepest, horizon(deepest))
                .forEach(move -> operations.add(move.step().operation()));
        return operations;
    }

    private void run() {
        open.push(deepest);
        while (!open.isEmpty() && !isExplained()) {
            var position = observeAll(open.pop());
            if (position.requiredDone() > deepest.requiredDone()) {
                deepest = position;
            }
            // Without alternatives, no other path leads to this position, so it need not be remembered.
            if (open.isEmpty() || seen.add(mark(position))) {
                pushMoves(position);
            }
            if (seen.size() > POSITIONS_MAX) {
                throw new IllegalStateException("no verdict after " + POSITIONS_MAX + " positions; key '"
                        + certain[0].operation().key() + "' has too much in doubt");
            }
        }
    }

    private Mark mark(Position position) {
        var done = position.done();
        var first = Math.min(done.nextClearBit(0), certain.length);
        return new Mark(
                first,
                done.get(first, certain.length),
                done.get(certain.length, certain.length + doubtful.length),
                position.state());
    }

    private Position after(Position position, Move move, State next) {
        var isCertain = move.index() < certain.length;
        var done = (BitSet) position.done().clone();
        done.set(move.index());
        return new Position(
                done,
                next,
                position.requiredDone() + (isCertain && required[move.index()] ? 1 : 0),
                position.writesDone() + (isCertain && move.step() instanceof Step.Write ? 1 : 0),
                Math.max(position.latest(), move.step().invoked()));
    }

    /**
     * Takes every observation that fits, as long as the state is certain. Taking an observation early never excludes an order.
     */
    private Position observeAll(Position position) {
        var now = position;
        while (!now.state().isOpen()) {
            var doneBefore = now.requiredDone();
            for (var move : enabled(now)) {
                var next = fits(move, now) ? move.step().after(now.state()) : null;
                if (next != null) {
                    now = after(now, move, next);
                }
            }
            if (now.requiredDone() == doneBefore) {
                return now;
            }
        }
        return now;
    }

    /** Pushes the possible next steps, the most likely one last, so that it is tried first. */
    private void pushMoves(Position position) {
        var enabled = enabled(position);
        if (enabled.stream().anyMatch(move -> isTooLate(move, position.state()))) {
            return;
        }
        var indeterminate = enabledIndeterminate(position, horizon(position));
        for (var possible : indeterminate) {
            var next = next(possible, position.state());
            if (next != null && isNeeded(next, possible, enabled, indeterminate)) {
                open.push(after(position, possible, next));
            }
        }
        for (var move : enabled) {
            var next = isNextWrite(move, position) || fits(move, position) ? next(move, position.state()) : null;
            if (next != null) {
                open.push(after(position, move, next));
            }
        }
    }

    /**
     * Returns the state after a step; null if the step cannot follow. After a write of unknown outcome that no step has observed
     * yet, only a step that observes it may follow.
     */
    private static @Nullable State next(Move move, State state) {
        return state.observed() || move.step().observes() ? move.step().after(state) : null;
    }

    private static boolean isTooLate(Move move, State state) {
        return move.step() instanceof Step.Observation seen
                && (isBelow(seen.entryRevision(), state.floor()) || isBelow(seen.storeRevision(), state.floor()));
    }

    private static boolean isBelow(long revision, long floor) {
        return revision > 0 && revision < floor;
    }

    /** Returns whether the step is an observation, and all writes that it must have seen are taken. */
    private boolean fits(Move move, Position position) {
        return move.step() instanceof Step.Observation seen
                && (position.writesDone() == writes.length
                        || writes[position.writesDone()].entryRevision() > seen.position());
    }

    private boolean isNextWrite(Move move, Position position) {
        return position.writesDone() < writes.length && move.step().equals(writes[position.writesDone()]);
    }

    private static boolean isNeeded(State state, Move by, List<Move> enabled, List<Move> indeterminate) {
        return enabled.stream().anyMatch(move -> needs(move, state))
                || indeterminate.stream().anyMatch(move -> move.index() != by.index() && needs(move, state));
    }

    private static boolean needs(Move move, State state) {
        return move.step().observes() && move.step().after(state) != null;
    }

    /**
     * Returns the earliest return time of the required steps that are not taken yet. A step that was invoked later cannot come
     * next.
     */
    private long horizon(Position position) {
        var horizon = Operation.NEVER;
        for (var i = position.done().nextClearBit(0);
                i < certain.length && certain[i].invoked() <= horizon;
                i = position.done().nextClearBit(i + 1)) {
            horizon = Math.min(horizon, end(i));
        }
        return horizon;
    }

    /** Returns when a step must have happened. A step that is not required may happen after all others. */
    private long end(int index) {
        return required[index] ? certain[index].returned() : Operation.NEVER;
    }

    private List<Move> enabled(Position position) {
        var horizon = horizon(position);
        var moves = new ArrayList<Move>();
        for (var i = position.done().nextClearBit(0);
                i < certain.length && certain[i].invoked() <= horizon;
                i = position.done().nextClearBit(i + 1)) {
            moves.add(new Move(i, certain[i]));
        }
        return moves;
    }

    private List<Move> enabledIndeterminate(Position position, long horizon) {
        var moves = new ArrayList<Move>();
        for (var i = 0; i < doubtful.length; i++) {
            var step = doubtful[i];
            if (!position.done().get(certain.length + i)
                    && step.invoked() <= horizon
                    && step.returned() >= position.latest()
                    && moves.stream().noneMatch(earlier -> step.isLike((Step.Write) earlier.step()))) {
                moves.add(new Move(certain.length + i, step));
            }
        }
        return moves;
    }
}
