package io.concord.jcache.local;

import io.concord.cache.local.MapAccess;
import io.concord.cache.setup.ExpiryRules;
import io.concord.core.model.Expiry;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Applies an expiry policy (JSR-107 §7) to local values. The engine knows the times of a standard policy, but treats each put as a
 * creation. It knows nothing of any other policy, so this class asks that policy for each operation.
 */
record LocalExpiry(ExpiryRules rules, MapAccess contents, boolean isStandard) {

    void accessed(Object key, Object value) {
        if (!isStandard) {
            var expiry = rules.forAccess();
            if (!isKept(expiry)) {
                apply(key, value, expiry);
            }
        }
    }

    /** Call this before a value is stored, and run the result afterwards. Returns null if the value expires at once. */
    @Nullable Runnable beforeStoring(Object key, Object value, boolean isUpdate) {
        // Without a policy, the local preset's time to live counts from each write.
        if (isStandard && (!isUpdate || rules.forCreation().equals(Optional.of(Expiry.byDefault())))) {
            return () -> {};
        }
        var expiry = isUpdate ? rules.forUpdate() : rules.forCreation();
        if (isKept(expiry)) {
            return contents.keepExpiry(key, value);
        }
        if (isStandard) {
            return () -> {};
        }
        return expiry.isEmpty() ? null : () -> apply(key, value, expiry);
    }

    /** Call this after the engine has stored the result of a loader. */
    void loaded(Object key, Object value) {
        if (!isStandard) {
            apply(key, value, rules.forCreation());
        }
    }

    private static boolean isKept(Optional<Expiry> expiry) {
        return expiry.equals(Optional.of(Expiry.kept()));
    }

    private void apply(Object key, Object value, Optional<Expiry> expiry) {
        long nanos = expiry.map(time -> time instanceof Expiry.After after
                        ? TimeUnit.MILLISECONDS.toNanos(after.ttlMillis())
                        : Long.MAX_VALUE)
                .orElse(0L);
        contents.expireIn(key, value, nanos);
    }
}
