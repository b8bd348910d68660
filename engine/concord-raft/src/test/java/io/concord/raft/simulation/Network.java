package io.concord.raft.simulation;

import io.concord.core.format.Format;
import io.concord.core.format.FormatVersions;
import io.concord.raft.consensus.Envelope;
import io.concord.raft.consensus.EnvelopeCodec;
import java.util.Collection;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;

/** Carries encoded messages between processes. It may delay, duplicate, reorder or lose them. */
final class Network {
    record Link(String from, String to) {}

    private final Timeline timeline;
    private final Random random;
    private final BiConsumer<Link, Envelope> arrival;
    private final Set<Link> cut = new HashSet<>();
    private double lossRate;
    private double repeatRate;
    private long delayMillisMax = 5;

    Network(Timeline timeline, Random random, BiConsumer<Link, Envelope> arrival) {
        this.timeline = timeline;
        this.random = random;
        this.arrival = arrival;
    }

    void weather(double loss, double repeat, long delayMillis) {
        lossRate = loss;
        repeatRate = repeat;
        delayMillisMax = Math.max(1, delayMillis);
    }

    void cut(String from, String to) {
        cut.add(new Link(from, to));
    }

    /** Cuts the links between a group and all other members, in both directions. */
    void isolate(Collection<String> group, Collection<String> all) {
        for (var inside : group) {
            for (var outside : all) {
                if (!group.contains(outside)) {
                    cut(inside, outside);
                    cut(outside, inside);
                }
            }
        }
    }

    void heal() {
        cut.clear();
    }

    boolean isCut(String from, String to) {
        return cut.contains(new Link(from, to));
    }

    void send(Link link, Envelope envelope) {
        var bytes = EnvelopeCodec.encode(envelope, FormatVersions.CURRENT.newest(Format.RAFT_MESSAGE));
        deliver(link, bytes);
        if (random.nextDouble() < repeatRate) {
            deliver(link, bytes);
        }
    }

    private void deliver(Link link, byte[] bytes) {
        if (random.nextDouble() < lossRate) {
            return;
        }
        // A few messages are so late that the cluster has changed completely when they arrive.
        var late = random.nextInt(200) == 0 ? 40 * delayMillisMax : delayMillisMax;
        timeline.in(1 + random.nextLong(late), () -> {
            if (!cut.contains(link)) {
                arrival.accept(link, EnvelopeCodec.decode(bytes, 0, bytes.length, FormatVersions.CURRENT));
            }
        });
    }
}
