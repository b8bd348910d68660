package io.concord.transport;

import io.concord.core.model.RequestId;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicLong;

/** Creates the request ids for the writes of a connection: 128 random bits, which no other connection has, and a counter. */
final class RequestIds {
    private static final int RANDOM_BYTES = 16;

    private volatile String prefix = randomPrefix();
    private final AtomicLong last = new AtomicLong();

    /** Several processes can be restored from one checkpoint. With equal ids, the cluster would take their writes for retries. */
    void renew() {
        prefix = randomPrefix();
    }

    private static String randomPrefix() {
        var bytes = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes) + ".";
    }

    RequestId next() {
        return new RequestId(prefix + Long.toString(last.incrementAndGet(), Character.MAX_RADIX));
    }
}
