package io.concord.client.internal.locks;

import io.concord.client.Codec;
import io.concord.client.Elections;
import io.concord.client.Entries;
import io.concord.client.Entry;
import io.concord.client.HeldLock;
import io.concord.client.Leader;
import io.concord.client.LeaderListener;
import io.concord.client.Registration;
import io.concord.client.Ttl;
import io.concord.core.protocol.Routes;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Elections: the leader is the first in the queue, and its entry has its value. */
public record HeldElections(Entries<String> entries, QueuedLocks locks) implements Elections {
    @Override
    public Registration campaign(String name, String value, Consumer<HeldLock> leads) {
        return campaign(name, value, new Term.Unpaired(leads));
    }

    @Override
    public Registration campaign(String name, String value, LeaderListener listener) {
        var campaign = new Campaign(locks.coordinator(), queue(name, value), locks.lifetime(), listener);
        campaign.begin();
        return campaign;
    }

    @Override
    public CompletableFuture<HeldLock> acquireAsync(String name, String value, Duration wait) {
        return locks.acquire(queue(name, value), wait);
    }

    @Override
    public Elections with(Ttl ttl) {
        return new HeldElections(entries, locks.with(ttl));
    }

    @Override
    public CompletableFuture<Optional<Leader>> leaderAsync(String name) {
        return entries.listAsync(queue(name, "").prefix()).thenApply(HeldElections::first);
    }

    @Override
    public CompletableFuture<Registration> observeAsync(String name, Consumer<Optional<Leader>> observer) {
        var last = new AtomicReference<Optional<Leader>>();
        return entries.observeAsync(queue(name, "").prefix(), candidates -> {
            var leader = first(candidates.values());
            // Candidates come and go more often than leaders.
            if (!leader.equals(last.getAndSet(leader))) {
                observer.accept(leader);
            }
        });
    }

    private LockQueue queue(String name, String value) {
        return new RemoteQueue(
                locks.calls(),
                "election",
                Routes.ELECTION,
                name,
                request -> request.withBody(Codec.TEXT.contentType(), value));
    }

    private static Optional<Leader> first(Collection<Entry<String>> candidates) {
        return candidates.stream()
                .min(Comparator.comparingLong(Entry::revision))
                .map(entry -> new Leader(entry.value(), entry.author(), entry.revision()));
    }
}
