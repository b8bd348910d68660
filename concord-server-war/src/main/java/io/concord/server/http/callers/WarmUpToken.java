package io.concord.server.http.callers;

import io.concord.core.protocol.Routes;
import io.concord.server.service.Caller;
import io.concord.server.token.CallerCache;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.HttpHeaders;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The token of {@link Caller#WARM_UP}. It is random, and only this process knows it. It is valid during the warm-up, and only for
 * the two paths that serve this caller from the scratch store. Thread-safe.
 */
public final class WarmUpToken {
    /** The path of the entry that the warm-up reads and writes. */
    public static final String ENTRY_PATH = Routes.KV + "/warm-up";

    private static final Set<String> PATHS = Set.of(ENTRY_PATH, Routes.BATCH);
    private static final int BYTES = 32;

    /** A hash, so that the time of a comparison says nothing about the token. */
    private volatile CallerCache.@Nullable Hash valid;

    /** Creates the token, and returns the value of the header Authorization for it. */
    public String issue() {
        var bytes = new byte[BYTES];
        new SecureRandom().nextBytes(bytes);
        var header = "Bearer " + HexFormat.of().formatHex(bytes);
        valid = CallerCache.Hash.of(header);
        return header;
    }

    public void revoke() {
        valid = null;
    }

    /** Returns whether the request has this token, and the token is valid for it. */
    public boolean admits(HttpServletRequest request) {
        var expected = valid;
        if (expected == null || !PATHS.contains(request.getRequestURI())) {
            return false;
        }
        var header = request.getHeader(HttpHeaders.AUTHORIZATION);
        return header != null && CallerCache.Hash.of(header).equals(expected);
    }
}
