package io.concord.server.provider;

import com.nimbusds.jose.jwk.JWK;
import java.time.Instant;
import java.util.List;

/** The result of one successful read of the provider's keys. */
record KeySet(List<JWK> keys, Instant readAt) {
    static final KeySet NONE = new KeySet(List.of(), Instant.EPOCH);
}
