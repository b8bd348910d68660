package io.concord.spring.comparison;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.concord.spring.comparison.Program.Transaction;
import io.concord.spring.comparison.Run.Seen;
import io.concord.spring.comparison.Signature.Caching;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.cache.caffeine.CaffeineCacheManager;

/** A cache in each instance that loses exactly the keys that the program changes. It is Caffeine, which is told of each update. */
record IdealCaches(List<CaffeineCacheManager> managers) {
    IdealCaches(int instances) {
        this(Stream.generate(IdealCaches::caffeine).limit(instances).toList());
    }

    static CaffeineCacheManager caffeine() {
        var manager = new CaffeineCacheManager();
        manager.setCaffeine(Caffeine.newBuilder().executor(Runnable::run));
        manager.setAsyncCacheMode(true);
        return manager;
    }

    /** Applies the update of a request that has ended. Only its first call can be one. */
    void follow(Argument argument, List<Seen> calls) {
        var update = calls.get(0);
        var request = update.request();
        var caching = update.call().method().caching();
        if (caching.reads() || (update.failed() && caching != Caching.EVICT_BEFORE)) {
            return;
        }
        // After an eviction in a transaction, any thread of the writer can load the old row again.
        boolean puts = caching == Caching.PUT || caching == Caching.PUT_AND_EVICT;
        boolean isWriterRight = request.transaction() == Transaction.NONE || (puts && Run.commits(request, calls));
        managers.stream()
                .filter(manager -> !isWriterRight || manager != managers.get(request.instance()))
                .flatMap(manager ->
                        manager.getCacheNames().stream().map(name -> Objects.requireNonNull(manager.getCache(name))))
                .forEach(cache -> {
                    if (caching == Caching.CLEAR) {
                        cache.clear();
                    } else {
                        cache.evict(argument.of(update.call().id(), 0));
                    }
                });
    }
}
