package io.concord.raft.simulation;

import io.concord.raft.replica.ProposalOutcome;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** Clients that read and write at random and report the answers to the ledger. */
final class Clients {
    private static final long PAUSE_MILLIS_MAX = 30;

    /** Time after which a client considers the answer to its write as lost. */
    private static final long TIMEOUT_MILLIS = 400;

    private static final int ATTEMPTS_MAX = 3;

    private final SimulatedCluster cluster;
    private final Random random;
    private final Timeline timeline;
    private final Ledger ledger;
    private final boolean retrying;
    private long commands;

    /** @param retrying whether clients retry their writes */
    Clients(SimulatedCluster cluster, Random random, boolean retrying) {
        this.cluster = cluster;
        this.random = random;
        this.timeline = cluster.timeline();
        this.ledger = cluster.ledger();
        this.retrying = retrying;
    }

    /** Sends one request and schedules the next. */
    void act() {
        var up = cluster.members().stream().filter(SimulatedMember::isUp).toList();
        up.forEach(member -> member.readUnderLease(ledger.mustSee()));
        if (!up.isEmpty()) {
            var member = random.nextInt(3) == 0 ? up.get(random.nextInt(up.size())) : cluster.leaderOf(up);
            if (random.nextBoolean()) {
                write(member);
            } else {
                read(random.nextBoolean() ? member : up.get(random.nextInt(up.size())));
            }
        }
        timeline.in(1 + random.nextLong(PAUSE_MILLIS_MAX), this::act);
    }

    private void write(SimulatedMember member) {
        var command = ++commands;
        var bytes = random.nextInt(20) == 0 ? 2_500 : 8 + random.nextInt(200);
        new Write(command, LedgerMachine.command(command, bytes), ledger.mustSee()).tryAt(member);
    }

    /** A write that its client retries with the same request id while the outcome is unknown. */
    private final class Write {
        private final long command;
        private final byte[] bytes;
        private final long mustSee;
        private int attempts;
        private boolean answered;

        Write(long command, byte[] bytes, long mustSee) {
            this.command = command;
            this.bytes = bytes;
            this.mustSee = mustSee;
        }

        void tryAt(SimulatedMember member) {
            var attempt = ++attempts;
            member.post((replica, now) -> replica.propose(bytes, now, outcome -> decided(outcome, attempt)));
            if (retrying) {
                timeline.in(TIMEOUT_MILLIS, () -> tryAgainAfter(attempt));
            }
        }

        private void decided(ProposalOutcome outcome, int attempt) {
            if (outcome instanceof ProposalOutcome.Applied applied && !answered) {
                answered = true;
                ledger.written(command, applied.index(), mustSee);
            } else if (outcome instanceof ProposalOutcome.NotTaken && attempts == 1) {
                answered = true;
                ledger.refused(command);
            } else if (outcome instanceof ProposalOutcome.Lost && retrying) {
                timeline.in(1 + random.nextLong(PAUSE_MILLIS_MAX), () -> tryAgainAfter(attempt));
            }
        }

        private void tryAgainAfter(int attempt) {
            var up = cluster.members().stream().filter(SimulatedMember::isUp).toList();
            if (!answered && attempts == attempt && attempts < ATTEMPTS_MAX && !up.isEmpty()) {
                tryAt(cluster.leaderOf(up));
            }
        }
    }

    private void read(SimulatedMember member) {
        var mustSee = ledger.mustSee();
        var index = new CompletableFuture<Long>();
        index.thenAccept(confirmed -> serve(member, confirmed, mustSee));
        member.post((replica, now) -> replica.readIndex(index));
        timeline.in(2_000, () -> index.cancel(false));
    }

    /** Reads from the member's own state once it has applied the confirmed index, as a node does. */
    private void serve(SimulatedMember member, long confirmed, long mustSee) {
        member.post((replica, now) -> {
            var applied = replica.status().appliedIndex();
            if (applied >= confirmed) {
                ledger.read(applied, mustSee);
            } else {
                timeline.in(5, () -> serve(member, confirmed, mustSee));
            }
        });
    }
}
