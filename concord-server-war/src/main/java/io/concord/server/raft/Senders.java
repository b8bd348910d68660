package io.concord.server.raft;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jgroups.Address;
import org.jgroups.raft.util.Utils;

/** Finds the processes that send under one member's id at the same time. Each start of a process has its own address. Thread-safe. */
final class Senders {
    /** After a restart, late messages of the old process can arrive for a moment. */
    private static final long OVERLAP_NANOS_MIN = TimeUnit.SECONDS.toNanos(3);

    private static final long SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final Map<Address, Heard> heard = new ConcurrentHashMap<>();
    private final LongSupplier clock;

    private record Heard(Address address, long firstNanos, long lastNanos) {
        boolean overlaps(Heard other) {
            return !equals(other)
                    && lastNanos - other.firstNanos > OVERLAP_NANOS_MIN
                    && other.lastNanos - firstNanos > OVERLAP_NANOS_MIN;
        }
    }

    Senders(LongSupplier clock) {
        this.clock = clock;
    }

    void heard(Address sender) {
        long now = clock.getAsLong();
        heard.compute(sender, (same, known) -> new Heard(sender, known == null ? now : known.firstNanos, now));
    }

    /** Returns the addresses of such processes, by their id. */
    Map<String, List<Address>> overlapping() {
        long now = clock.getAsLong();
        heard.values().removeIf(one -> now - one.lastNanos > SILENCE_NANOS_MAX);
        var all = List.copyOf(heard.values());
        return all.stream()
                .filter(one -> all.stream()
                        .anyMatch(other -> idOf(one.address).equals(idOf(other.address)) && one.overlaps(other)))
                .map(Heard::address)
                .collect(Collectors.groupingBy(Senders::idOf));
    }

    private static String idOf(Address address) {
        return Objects.requireNonNullElseGet(Utils.extractRaftId(address), address::toString);
    }
}
