package io.concord.raft.replica;

import io.concord.core.format.FormatVersions;
import io.concord.raft.consensus.Consensus;
import io.concord.raft.consensus.Envelope;
import io.concord.raft.consensus.Message;
import io.concord.raft.consensus.Self;
import io.concord.raft.consensus.Settings;
import io.concord.raft.storage.DurableStorage;
import io.concord.raft.storage.FakeDisk;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Replicas with disks in memory, on one thread. The test advances their time and messages step by step. */
final class Members {
    private static final Settings SETTINGS = Settings.of(1_000);
    private static final long STEP_MILLIS = 10;
    private static final int STEPS_MAX = 5_000;

    private final List<String> founders;
    private final SnapshotInterval interval;
    private final int stateBytes;
    private final Map<String, FakeDisk> disks = new TreeMap<>();
    private final Map<String, Member> up = new TreeMap<>();
    private List<Envelope> wire = new ArrayList<>();
    private boolean holdingEntries;
    private long loadMillis;
    private boolean isPaused;
    private int discardedStates;
    private long now;
    private int starts;

    /**
     * Creates the cluster. No member runs yet.
     *
     * @param snapshotLogBytes size of the applied entries after which a member creates a snapshot
     * @param stateBytes size of the state in a snapshot
     */
    Members(List<String> founders, long snapshotLogBytes, int stateBytes) {
        this(founders, SnapshotInterval.fixed(snapshotLogBytes), stateBytes);
    }

    Members(List<String> founders, SnapshotInterval interval, int stateBytes) {
        this.founders = founders;
        this.interval = interval;
        this.stateBytes = stateBytes;
    }

    /** Starts a member with the data on its disk. */
    void start(String id) {
        up.put(id, new Member(id, disks.computeIfAbsent(id, unused -> new FakeDisk())));
        up.forEach((other, member) -> {
            var others = new HashSet<>(up.keySet());
            others.remove(other);
            member.replica.connected(others, now);
        });
    }

    void kill(String id) {
        Objects.requireNonNull(up.remove(id)).storage.abandon();
        disks.put(id, Objects.requireNonNull(disks.get(id)).kill());
    }

    /** Withholds entries from all members, or delivers them again. */
    void holdEntries(boolean hold) {
        holdingEntries = hold;
    }

    /** Makes each member silent for this long after it has received a snapshot. */
    void loadSnapshotsIn(long millis) {
        loadMillis = millis;
    }

    void pauseMachines(boolean pause) {
        isPaused = pause;
    }

    int discardedStates() {
        return discardedStates;
    }

    Member member(String id) {
        return Objects.requireNonNull(up.get(id), id);
    }

    FakeDisk disk(String id) {
        return Objects.requireNonNull(disks.get(id), id);
    }

    Member leader() {
        return up.values().stream()
                .filter(member -> member.status().leads())
                .findFirst()
                .orElseThrow();
    }

    boolean haveLeader() {
        return up.values().stream().anyMatch(member -> member.status().leads())
                && up.values().stream().allMatch(member -> member.status().leader() != null);
    }

    /** Returns whether all members have applied the whole log. */
    boolean agree() {
        return haveLeader()
                && up.values().stream()
                        .allMatch(member -> member.status().appliedIndex()
                                == leader().status().lastIndex());
    }

    void runUntil(BooleanSupplier reached) {
        for (var steps = 0; !reached.getAsBoolean(); steps++) {
            if (steps == STEPS_MAX) {
                throw new AssertionError("not reached: " + up);
            }
            step();
        }
    }

    /** Delivers the messages of the last step and lets each member handle them. */
    void step() {
        now += STEP_MILLIS;
        var arriving = wire;
        wire = new ArrayList<>();
        for (var envelope : arriving) {
            var to = up.get(envelope.to());
            if (to != null && !to.isLoading() && !(holdingEntries && envelope.message() instanceof Message.Append)) {
                to.replica.receive(envelope, now);
            }
        }
        up.values().forEach(Member::takeTurn);
    }

    /** A member that counts the calls of its host. */
    final class Member implements Host {
        private final String id;
        private final DurableStorage storage;
        private final Replica replica;
        private List<Runnable> jobs = new ArrayList<>();
        private long loadedMillis;
        private int digests;
        private int warnings;
        private int snapshotsInstalled;

        private Member(String id, FakeDisk disk) {
            this.id = id;
            starts++;
            try {
                storage = DurableStorage.open(
                        disk,
                        new DurableStorage.Origin(id, new UUID(id.hashCode(), starts), founders.contains(id)),
                        new DurableStorage.Options(2_000, 4_000, nanos -> {}, FormatVersions.CURRENT));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            var identity = storage.identity();
            var self = new Self(
                    id, identity.incarnation(), identity.clusterId(), 1, identity.founder() ? founders : List.of());
            replica = new Replica(
                    new Consensus(SETTINGS, self, storage, new Random(starts), now),
                    storage,
                    new Bytes(),
                    this,
                    SETTINGS,
                    interval,
                    starts * 1_000_000L);
        }

        boolean writesSnapshot() {
            return !jobs.isEmpty();
        }

        int warnings() {
            return warnings;
        }

        String id() {
            return id;
        }

        ReplicaStatus status() {
            return replica.status();
        }

        int digests() {
            return digests;
        }

        int snapshotsInstalled() {
            return snapshotsInstalled;
        }

        void propose(int bytes) {
            propose(bytes, outcome -> {});
        }

        void propose(int bytes, Consumer<ProposalOutcome> whenDecided) {
            replica.propose(new byte[bytes], now, whenDecided);
        }

        void checkpoint() {
            replica.checkpoint(now);
        }

        boolean isLoading() {
            return now < loadedMillis;
        }

        long replacedSnapshotBytes() {
            return storage.replacedSnapshotBytes();
        }

        long logBytes() {
            return storage.logBytes();
        }

        private void takeTurn() {
            if (isLoading()) {
                return;
            }
            var due = jobs;
            jobs = new ArrayList<>();
            due.forEach(Runnable::run);
            replica.tick(now);
            replica.reportCommits();
            replica.answerBeforeSync(now);
            replica.settle(now);
        }

        @Override
        public void send(Envelope envelope) {
            wire.add(envelope);
        }

        @Override
        public void inBackground(Runnable job) {
            jobs.add(job);
        }

        @Override
        public void onReplicaThread(Runnable job) {
            jobs.add(job);
        }

        @Override
        public void notice(String text) {}

        @Override
        public void warn(String text) {
            warnings++;
        }

        @Override
        public void digest(long index, byte[] digest) {
            digests++;
        }

        @Override
        public void snapshotCreated(long index) {}

        @Override
        public void snapshotInstalled(long index, String from) {
            snapshotsInstalled++;
            loadedMillis = now + loadMillis;
        }

        @Override
        public void fail(String what, Throwable cause) {
            throw new AssertionError(id + ": " + what, cause);
        }

        @Override
        public String toString() {
            return id + " " + status();
        }
    }

    /** A state machine whose state always has the same size. */
    private final class Bytes implements TimedStateMachine {
        @Override
        public byte[] apply(byte[] command, int offset, int length, boolean answers) {
            return command;
        }

        @Override
        public void advance(long index, long timeMillis, int formatLevel) {}

        @Override
        public boolean isPaused() {
            return isPaused;
        }

        @Override
        public Frozen freeze(int formatLevel) {
            return new Frozen() {
                @Override
                public void writeTo(OutputStream out) throws IOException {
                    out.write(new byte[stateBytes]);
                }

                @Override
                public byte[] digest() {
                    return new byte[1];
                }

                @Override
                public void discard() {
                    discardedStates++;
                }
            };
        }

        @Override
        public void readContentFrom(DataInput in) throws IOException {
            ((InputStream) in).readAllBytes();
        }

        @Override
        public void writeContentTo(DataOutput out) throws IOException {
            freeze(1).writeTo((OutputStream) out);
        }
    }
}
