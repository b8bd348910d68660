package io.concord.shedlock;

import io.concord.client.Concord;
import io.concord.client.Locks;
import io.concord.client.Ttl;
import io.concord.spi.Failures;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * Holds the locks of ShedLock in Concord. A task with {@code @SchedulerLock(name = "nightly")} and a command that runs with {@code
 * bin/concord lock nightly} exclude each other.
 */
public final class ConcordLockProvider implements ExtensibleLockProvider {
    /** Names that are those of their lock. Others are hashed, and must stay so: running instances share their locks. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:@-]{0,127}");

    private final Locks locks;

    /** @param concord stays open; the application closes it */
    public ConcordLockProvider(Concord concord) {
        this.locks = concord.locks();
    }

    /** Returns the lock if it is free. It ends after {@code lockAtMostFor}, which the cluster measures. */
    @Override
    public Optional<SimpleLock> lock(LockConfiguration configuration) {
        var answer = locks.with(Ttl.of(TaskLock.ttl(configuration.getLockAtMostFor())))
                .tryAcquireAsync(lockName(configuration.getName()), Duration.ZERO);
        return Failures.join(answer).map(held -> new TaskLock(held, configuration));
    }

    private static String lockName(String name) {
        return NAME.matcher(name).matches()
                ? name
                : UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
