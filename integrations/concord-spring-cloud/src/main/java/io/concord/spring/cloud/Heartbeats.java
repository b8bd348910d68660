package io.concord.spring.cloud;

import io.concord.client.Concord;
import io.concord.client.ConnectionState;
import io.concord.client.RefusedException;
import io.concord.client.Registration;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Publishes a {@link HeartbeatEvent} with a new value after the instances of any service have changed. The discovery clients
 * already return the change by then. Listeners run on a thread of their own, and one event can stand for several changes.
 */
final class Heartbeats implements SmartLifecycle {
    private static final System.Logger LOG = System.getLogger(Heartbeats.class.getName());
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Long, because each refusal is in the audit log and counts for an alert. */
    private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofMinutes(5);

    private final Concord concord;
    private final ApplicationEventPublisher events;
    private final AtomicLong count = new AtomicLong();
    private volatile @Nullable Run run;

    Heartbeats(Concord concord, ApplicationEventPublisher events) {
        this.concord = concord;
        this.events = events;
    }

    @Override
    public synchronized void start() {
        if (run == null) {
            run = new Run();
        }
    }

    @Override
    public synchronized void stop() {
        if (run != null) {
            run.end();
            run = null;
        }
    }

    @Override
    public boolean isRunning() {
        return run != null;
    }

    /** The time between a start and a stop. */
    private final class Run {
        private final ScheduledExecutorService thread;
        private final AtomicBoolean pending = new AtomicBoolean();
        private final List<Registration> listeners;
        private volatile boolean warned;

        Run() {
            var threads = new CustomizableThreadFactory("concord-heartbeat-");
            threads.setDaemon(true);
            thread = new ScheduledThreadPoolExecutor(1, threads, new ThreadPoolExecutor.DiscardPolicy());
            listeners = List.of(concord.services().onChange(this::changed), concord.onConnectionState(this::connected));
            watchAll();
        }

        /** Makes the client keep the list of all services, as soon as the cluster allows it. */
        private void watchAll() {
            concord.services().namesAsync().whenComplete((names, failure) -> {
                if (failure == null) {
                    changed();
                } else if (!thread.isShutdown()) {
                    retry(failure.getCause() instanceof RefusedException, failure);
                }
            });
        }

        private void retry(boolean refused, Throwable failure) {
            if (refused && !warned) {
                warned = true;
                LOG.log(
                        Level.WARNING,
                        "no HeartbeatEvent reports new services: "
                                + NestedExceptionUtils.getMostSpecificCause(failure)
                                        .getMessage()
                                + "; allow 'read' and 'watch' on services/**, or set concord.discovery.heartbeat-events=false");
            }
            thread.schedule(this::watchAll, (refused ? PAUSE_AFTER_REFUSAL : PAUSE).toMillis(), TimeUnit.MILLISECONDS);
        }

        /** Lets listeners repeat the questions that failed without the cluster. */
        private void connected(ConnectionState state) {
            if (state == ConnectionState.CONNECTED) {
                changed();
            }
        }

        private void changed() {
            if (!pending.getAndSet(true)) {
                thread.execute(this::publish);
            }
        }

        private void publish() {
            pending.set(false);
            try {
                events.publishEvent(new HeartbeatEvent(Heartbeats.this, count.incrementAndGet()));
            } catch (RuntimeException e) {
                LOG.log(
                        thread.isShutdown() ? Level.DEBUG : Level.WARNING,
                        "a listener of HeartbeatEvent has failed",
                        e);
            }
        }

        void end() {
            listeners.forEach(Registration::close);
            thread.shutdownNow();
        }
    }
}
