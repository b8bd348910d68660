package io.concord.spring.cloud;

import io.concord.client.Concord;
import io.concord.client.Instance;
import io.concord.client.Registration;
import io.concord.client.Services;
import java.lang.System.Logger.Level;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;

/**
 * Registers instances of services, and keeps them registered. An application starts even if the cluster does not answer: it is then
 * registered later. If its process fails, others do not see it any more after 15 seconds.
 */
public final class ConcordServiceRegistry implements ServiceRegistry<ConcordRegistration> {
    private static final System.Logger LOG = System.getLogger(ConcordServiceRegistry.class.getName());
    private static final long PAUSE_SECONDS = 5;
    private static final String UP = "UP";
    private static final String OUT_OF_SERVICE = "OUT_OF_SERVICE";

    private final Services services;
    private final Map<Instance, Presence> present = new ConcurrentHashMap<>();

    /** @param concord stays open; the application closes it */
    public ConcordServiceRegistry(Concord concord) {
        this.services = concord.services();
    }

    @Override
    public synchronized void register(@Nullable ConcordRegistration registration) {
        if (registration != null) {
            var added = new Presence(registration.instance());
            if (!present.containsKey(registration.instance())) {
                added.begin();
                present.put(registration.instance(), added);
            }
        }
    }

    /** Returns when the cluster has removed the instance, or when the timeout of the client is over. */
    @Override
    public synchronized void deregister(@Nullable ConcordRegistration registration) {
        if (registration != null) {
            var removed = present.remove(registration.instance());
            if (removed != null) {
                removed.end();
            }
        }
    }

    /** Removes all instances that this registry has registered. */
    @Override
    public void close() {
        present.keySet().forEach(instance -> deregister(new ConcordRegistration(instance)));
    }

    /** Registers an instance for the status {@code UP}, and removes it for {@code OUT_OF_SERVICE} or {@code DOWN}. */
    @Override
    public void setStatus(ConcordRegistration registration, String status) {
        if (isUp(status)) {
            register(registration);
        } else {
            deregister(registration);
        }
    }

    /** @throws IllegalArgumentException if the status is unknown */
    static boolean isUp(String status) {
        return switch (status.toUpperCase(Locale.ROOT)) {
            case UP -> true;
            case OUT_OF_SERVICE, "DOWN" -> false;
            default ->
                throw new IllegalArgumentException(
                        "the status is '" + status + "'; it must be " + UP + " or " + OUT_OF_SERVICE);
        };
    }

    @Override
    // Justification: Spring Cloud lets each registry choose the type of the status.
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public <T> T getStatus(ConcordRegistration registration) {
        return (T) (present.containsKey(registration.instance()) ? UP : OUT_OF_SERVICE);
    }

    /** An instance that is registered as soon as the cluster answers, until it is removed. */
    private final class Presence {
        private final Instance instance;
        private CompletableFuture<Registration> attempt = CompletableFuture.failedFuture(new CancellationException());
        private volatile boolean ended;

        Presence(Instance instance) {
            this.instance = instance;
        }

        synchronized void begin() {
            if (!ended) {
                attempt = services.registerAsync(instance);
                attempt.whenComplete((registration, failure) -> {
                    if (failure != null && !ended) {
                        retry(failure);
                    }
                });
            }
        }

        private void retry(Throwable failure) {
            LOG.log(
                    Level.WARNING,
                    "the instance '" + instance.id() + "' of the service '" + instance.service()
                            + "' is not registered yet: " + failure.getMessage());
            CompletableFuture.delayedExecutor(PAUSE_SECONDS, TimeUnit.SECONDS).execute(this::begin);
        }

        /** Waits for a registration that is under way. A late removal would also remove the next registration. */
        synchronized void end() {
            ended = true;
            attempt.exceptionally(failure -> () -> {}).join().close();
        }
    }
}
