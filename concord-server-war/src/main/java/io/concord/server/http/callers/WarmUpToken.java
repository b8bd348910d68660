package io.concord.server.http.callers;

import io.concord.server.token.CallerCache;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.HttpHeaders;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The token of {@link Caller#WARM_UP}. It is random, known only to this process, and valid only during the warm-up. Thread-safe. */
public final class WarmUpToken {
    /** A hash, so that the time of a comparison says nothing about the token. */
    private volatile CallerCache.@Nullable Hash valid;

    /** Creates the token, and returns the value of the header Authorization for it. */
    public String issue() {
        var header = "Bearer " + UUID.randomUUID();
        valid = CallerCache.Hash.of(header);
        return header;
    }

    public void revoke() {
        valid = null;
    }

    boolean isIn(HttpServletRequest request) {
        var expected = valid;
        if (expected == null) {
            return false;
        }
        var header = request.getHeader(HttpHeaders.AUTHORIZATION);
        return header != null && CallerCache.Hash.of(header).equals(expected);
    }
}
