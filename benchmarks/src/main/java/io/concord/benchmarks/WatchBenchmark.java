package io.concord.benchmarks;

import io.concord.core.model.ChangeEvent;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.state.Commit;
import io.concord.server.raft.node.RaftNode;
import io.concord.server.service.AccessControl;
import io.concord.server.service.Caller;
import io.concord.server.service.Deadline;
import io.concord.server.service.watch.CutReason;
import io.concord.server.service.watch.EndReason;
import io.concord.server.service.watch.EventType;
import io.concord.server.service.watch.Selection;
import io.concord.server.service.watch.WatchFilter;
import io.concord.server.service.watch.WatchHub;
import io.concord.server.service.watch.WatchRequest;
import io.concord.server.service.watch.WatchService;
import io.concord.server.service.watch.WatchSettings;
import io.concord.server.service.watch.WatchSink;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.OptionalLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Compares the writes per second of three nodes in one process with a thousand watchers on the leader and without any. There are
 * three kinds of watchers: of keys that are never written, of one written key each, and of all keys.
 *
 * <p>Rounds differ from each other by more than the watchers cost. So each kind runs in many short pairs of rounds whose order
 * alternates. The result is the median of the pairs' ratios; the distance of its quartiles shows how precise it is.
 *
 * <p>The sinks discard all events at no cost. The benchmark measures how the server finds the watchers of a commit, wakes them
 * and reads the recent commits.
 */
public final class WatchBenchmark {
    private static final int WATCHERS = 1_000;
    private static final int KEYS = 1_000;
    private static final int OUTSTANDING = 64;
    private static final int PAIRS = Integer.getInteger("benchmark.pairs", 12);
    private static final long WARM_UP_SECONDS = 20;
    private static final long SECONDS = 3;

    private final LocalNodes nodes;
    private final RaftNode leader;
    private final LongAdder received = new LongAdder();

    private WatchBenchmark(LocalNodes nodes) {
        this.nodes = nodes;
        this.leader = nodes.leader();
    }

    /** Runs the benchmark. The arguments are a directory on the disk to use, and the file of the JGroups stack. */
    public static void main(String[] arguments) throws IOException {
        try (var nodes = new LocalNodes(Path.of(arguments[0]), Path.of(arguments[1]))) {
            var benchmark = new WatchBenchmark(nodes);
            benchmark.writes(WARM_UP_SECONDS);
            benchmark.compare("no watchers", () -> benchmark.writes(SECONDS));
            benchmark.compare("1,000 of keys never written", () -> benchmark.watched(i -> key("quiet" + i)));
            benchmark.compare("1,000 of one key each", () -> benchmark.watched(i -> key("k" + i % KEYS)));
            benchmark.compare("1,000 of all keys", () -> benchmark.watched(i -> new Selection.WithPrefix("")));
        }
    }

    private static Selection key(String name) {
        return new Selection.OneKey(new Key(name));
    }

    private void compare(String what, Supplier<ClosedLoop.Result> watched) {
        var ratios = new double[PAIRS];
        var writes = 0.0;
        received.reset();
        for (var pair = 0; pair < PAIRS; pair++) {
            ClosedLoop.Result with;
            ClosedLoop.Result without;
            if (pair % 2 == 0) {
                without = writes(SECONDS);
                with = watched.get();
            } else {
                with = watched.get();
                without = writes(SECONDS);
            }
            ratios[pair] = with.perSecond() / without.perSecond();
            writes += with.perSecond();
        }
        Arrays.sort(ratios);
        System.out.printf(
                "%-28s %,9.0f/s   ratio to no watchers: median %.3f, quartiles %.3f to %.3f   %,d commits/s delivered%n",
                what,
                writes / PAIRS,
                (ratios[(PAIRS - 1) / 2] + ratios[PAIRS / 2]) / 2,
                ratios[PAIRS / 4],
                ratios[PAIRS - 1 - PAIRS / 4],
                received.sum() / (PAIRS * SECONDS));
    }

    private ClosedLoop.Result writes(long seconds) {
        var value = new byte[100];
        return ClosedLoop.run(OUTSTANDING, seconds, i -> nodes.put(leader, "k" + i % KEYS, value));
    }

    private ClosedLoop.Result watched(IntFunction<Selection> selections) {
        var settings = new WatchSettings(WATCHERS, 0, Duration.ofSeconds(5));
        try (var hub = new WatchHub(
                leader.log()::localView, settings, reason -> System.out.println("cut: " + reason), Clock.systemUTC())) {
            leader.log().onApplied(hub::signal);
            hub.start();
            var service = new WatchService(leader.log(), hub, Clock.systemUTC(), new AccessControl());
            for (var i = 0; i < WATCHERS; i++) {
                var filter = new WatchFilter(Namespace.DEFAULT, selections.apply(i), EnumSet.allOf(EventType.class));
                service.watch(
                                Caller.ANONYMOUS,
                                "anybody",
                                new WatchRequest(filter, false, OptionalLong.empty()),
                                Deadline.in(Duration.ofSeconds(10)),
                                Discard::new)
                        .toCompletableFuture()
                        .join();
            }
            return writes(SECONDS);
        } finally {
            leader.log().onApplied(() -> {});
        }
    }

    /** Discards all events. */
    private final class Discard implements WatchSink {
        @Override
        public long commit(Commit commit, Iterator<ChangeEvent> events) {
            received.increment();
            return 200;
        }

        @Override
        public void progress(long revision) {
            // Progress is discarded, too.
        }

        @Override
        public void cut(CutReason reason, long resumeRevision) {
            throw new IllegalStateException("the server cut a watcher that never falls behind");
        }

        @Override
        public void end(EndReason reason, long resumeRevision) {
            // The round is over.
        }

        @Override
        public void flush() {
            // There is no network.
        }

        @Override
        public void close() {
            // Nothing was opened.
        }
    }
}
