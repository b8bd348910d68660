package io.concord.jcache.operation;

import io.concord.cache.cluster.CacheEntries;
import io.concord.cache.cluster.OpeningRequest;
import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.ErrorCode;
import io.concord.jcache.api.RefusedException;
import io.concord.jcache.api.ResultPolicy;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Lets a read return its loaded value if the cache has no room for it, or keeps a put in its place. All other failures reach the caller. */
public final class ReadThroughPolicy implements ResultPolicy {
    private static final System.Logger LOG = System.getLogger(ReadThrough.class.getName());

    private final Namespace cache;
    private final AtomicLong warnedMinute = new AtomicLong(Long.MIN_VALUE);

    public ReadThroughPolicy(Namespace cache) {
        this.cache = cache;
    }

    @Override
    public void notStored(Throwable failure) {
        boolean keepsPut =
                failure instanceof RefusedException refused && refused.code().equals(CacheEntries.PUT_UNREADABLE);
        if (!keepsPut && !lacksRoom(failure)) {
            throw new CompletionException(failure);
        }
        long minute = TimeUnit.NANOSECONDS.toMinutes(System.nanoTime());
        if (warnedMinute.getAndSet(minute) != minute) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "cache '" + cache + "': a loaded value is not cached: " + failure.getMessage());
        }
    }

    /** The codec already refuses a value that no cluster accepts. */
    private static boolean lacksRoom(Throwable failure) {
        return OpeningRequest.isRefused(failure, ErrorCode.STORAGE_FULL)
                || OpeningRequest.isRefused(failure, ErrorCode.TOO_LARGE)
                || failure.getCause() instanceof InvalidValueException;
    }
}
