package io.concord.client.internal.locks;

import io.concord.client.HeldLock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Records what the applications are told about locks and terms, and checks the rules of the page Coordination on it. */
final class Witness {
    /** A process that has not been paused for this long has had its time to stop. */
    private static final long SESSION_MILLIS = 30_000;

    private final SimulatedTime time;
    private final SimulatedQueues cluster;
    private final List<Tenure> tenures = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();

    /** One lock or one term, from when an application has got it. */
    final class Tenure {
        private final SimulatedProcess process;
        private final HeldLock lock;
        private final boolean isTerm;
        private final boolean isLeased;
        private long promisedMillis;
        private boolean isDone;
        private int notices;

        private Tenure(SimulatedProcess process, HeldLock lock, boolean isTerm, boolean isLeased) {
            this.process = process;
            this.lock = lock;
            this.isTerm = isTerm;
            this.isLeased = isLeased;
        }

        HeldLock lock() {
            return lock;
        }

        /** The application asks for how long it holds the lock. */
        void look() {
            var remaining = lock.remaining();
            if (!remaining.isZero()) {
                toldHeld("remaining()");
                promisedMillis = time.now() + remaining.toMillis();
            }
        }

        void toldHeld(String call) {
            require(
                    others().noneMatch(other -> other.lock.token() > lock.token()),
                    "rule 1: " + call + " reports " + this + ", which another application has got");
        }

        /** The application changes the time to live, and so does not count on the old one. */
        void forgetPromise() {
            promisedMillis = 0;
        }

        /** The application has closed the lock, or its stop has returned. */
        void done() {
            isDone = true;
        }

        void noticed() {
            notices++;
        }

        private Stream<Tenure> others() {
            return tenures.stream()
                    .filter(other -> other != this && other.lock.name().equals(lock.name()));
        }

        @Override
        public String toString() {
            return lock.fence();
        }
    }

    Witness(SimulatedTime time, SimulatedQueues cluster) {
        this.time = time;
        this.cluster = cluster;
    }

    List<String> violations() {
        return violations;
    }

    long count(boolean terms) {
        return tenures.stream().filter(tenure -> tenure.isTerm == terms).count();
    }

    void require(boolean holds, String violation) {
        if (!holds) {
            violations.add("at " + time.now() + " ms, " + violation);
        }
    }

    Tenure got(SimulatedProcess process, HeldLock lock, boolean isTerm, boolean isLeased) {
        var tenure = new Tenure(process, lock, isTerm, isLeased);
        tenures.add(tenure);
        tenure.toldHeld("the answer");
        tenure.others().filter(other -> !other.isDone).forEach(other -> checkPredecessor(other, tenure));
        tenure.look();
        return tenure;
    }

    private void checkPredecessor(Tenure old, Tenure next) {
        require(
                old.promisedMillis <= time.now(),
                "rule 1: " + old + " was promised until " + old.promisedMillis + ", but " + next + " begins");
        if (old.isTerm) {
            require(
                    old.process != next.process,
                    "rule 2: " + next + " starts in the process in which " + old + " has not stopped");
            require(cluster.hasExpired(old.lock.token()), "rule 2: " + old + " was released before it had stopped");
        }
        if (old.isLeased && !old.process.wasPausedWithin(SESSION_MILLIS)) {
            require(old.lock.lost().isDone(), "rule 2: " + old + " was not told to stop before " + next + " begins");
        }
    }

    /** Checks that a loss which an application hears of is in its log. */
    void lost(Tenure tenure) {
        require(
                tenure.process.warnings().stream()
                        .anyMatch(line -> line.contains("'" + tenure.lock.name() + "' is lost")),
                "rule 7: the loss of " + tenure + " is not in the log");
    }

    /** Checks the terms after all candidacies have ended. */
    void end() {
        tenures.stream()
                .filter(tenure -> tenure.isTerm)
                .forEach(term -> require(
                        term.notices == 1, "rule 2: the term " + term + " has had " + term.notices + " notices"));
    }
}
