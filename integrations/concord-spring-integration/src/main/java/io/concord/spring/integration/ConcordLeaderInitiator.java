package io.concord.spring.integration;

import io.concord.client.Concord;
import io.concord.client.HeldLock;
import io.concord.client.LeaderListener;
import io.concord.client.Registration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationEventPublisherAware;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.integration.leader.Candidate;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.event.DefaultLeaderEventPublisher;
import org.springframework.integration.leader.event.LeaderEventPublisher;

/**
 * Makes this instance a candidate of the election with the name of its role, from the start of the application to its end.
 * Publishes an {@link org.springframework.integration.leader.event.OnGrantedEvent} when the instance becomes the leader, and an
 * {@link org.springframework.integration.leader.event.OnRevokedEvent} when it no longer is. If an instance fails, another one leads
 * after 30 seconds at most.
 *
 * <p>A shutdown publishes the end of the leadership at once. Another instance leads only after the tasks that the shutdown awaits.
 */
public final class ConcordLeaderInitiator extends ContextBean
        implements SmartLifecycle, ApplicationEventPublisherAware {
    private final Concord concord;
    private final Candidate candidate;
    private LeaderEventPublisher publisher = new DefaultLeaderEventPublisher();
    private @Nullable Registration campaign;
    private volatile @Nullable Leadership leadership;

    // Only a shutdown uses these.
    private final CompletableFuture<Void> endPublished = new CompletableFuture<>();
    private final CompletableFuture<Void> othersDestroyed = new CompletableFuture<>();
    private volatile @Nullable Registration ending;

    /**
     * @param concord stays open; the application closes it
     * @param candidate is notified of the leadership before the events are published. Other instances see its id as that of the
     *     leader
     */
    public ConcordLeaderInitiator(Concord concord, Candidate candidate) {
        this.concord = concord;
        this.candidate = candidate;
    }

    /** Sets the publisher of the two events. By default, the listeners of the application get them. */
    public void setLeaderEventPublisher(LeaderEventPublisher publisher) {
        this.publisher = publisher;
    }

    @Override
    public void setApplicationEventPublisher(ApplicationEventPublisher events) {
        if (publisher instanceof DefaultLeaderEventPublisher standard) {
            standard.setApplicationEventPublisher(events);
        }
    }

    /** Returns the present leadership: {@code isLeader} says whether this instance leads, {@code yield} gives the leadership up. */
    public Context getContext() {
        var current = leadership;
        return current == null ? () -> false : current;
    }

    @Override
    public synchronized void start() {
        if (campaign == null) {
            campaign = concord.elections().campaign(candidate.getRole(), candidate.getId(), new Terms());
        }
    }

    @Override
    public void stop() {
        Registration last;
        synchronized (this) {
            last = campaign;
            campaign = null;
        }
        if (last != null && isClosing()) {
            ending = last;
            var closed = CompletableFuture.runAsync(last::close, new SimpleAsyncTaskExecutor("concord-shutdown-"));
            CompletableFuture.anyOf(closed, endPublished).join();
        } else if (last != null) {
            // This waits until the listeners have heard of the end. They may call this object.
            last.close();
        }
    }

    /** Releases the leadership. In a closing context, first destroys the other beans. */
    @Override
    public void destroy() {
        super.destroy();
        othersDestroyed.complete(null);
        var last = ending;
        if (last != null) {
            last.close();
        }
    }

    @Override
    public synchronized boolean isRunning() {
        return campaign != null;
    }

    /** Passes the start and the end of each term to the candidate, and publishes them. */
    private final class Terms implements LeaderListener {
        private @Nullable Leadership current;

        @Override
        public void start(HeldLock held) {
            var started = new Leadership(held);
            current = started;
            leadership = started;
            try {
                candidate.onGranted(started);
                publisher.publishOnGranted(ConcordLeaderInitiator.this, started, candidate.getRole());
            } catch (InterruptedException e) {
                started.yield();
            }
        }

        @Override
        public void stop() {
            var ended = Objects.requireNonNull(current);
            try {
                candidate.onRevoked(ended);
            } finally {
                // Also after a failure of the candidate, because Spring stops the endpoints of the role on this event.
                publishEnd(ended);
            }
        }

        /** The client releases the leadership when this has returned. */
        private void publishEnd(Leadership ended) {
            try {
                publisher.publishOnRevoked(ConcordLeaderInitiator.this, ended, candidate.getRole());
            } finally {
                if (ending != null) {
                    endPublished.complete(null);
                    othersDestroyed.join();
                }
            }
        }
    }

    /** One term of this instance as the leader. */
    private final class Leadership implements Context {
        private final HeldLock held;

        Leadership(HeldLock held) {
            this.held = held;
        }

        @Override
        public boolean isLeader() {
            return held.isHeld();
        }

        /** Gives up the leadership as soon as its end is published. The instance is a candidate again, behind all others. */
        @Override
        public void yield() {
            held.closeAsync();
        }

        @Override
        public String getRole() {
            return candidate.getRole();
        }

        @Override
        public String toString() {
            return "Leadership[role=" + candidate.getRole() + ", id=" + candidate.getId() + ", isLeader=" + isLeader()
                    + "]";
        }
    }
}
