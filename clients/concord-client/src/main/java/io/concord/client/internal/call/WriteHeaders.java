package io.concord.client.internal.call;

import io.concord.core.model.Reason;
import io.concord.core.protocol.Headers;
import io.concord.transport.Request;
import java.util.Optional;

/**
 * The lock and the reason of a write. A batch can carry neither, because it mixes the writes of many callers.
 *
 * @param reason empty for none
 */
public record WriteHeaders(Optional<String> fence, String reason) {
    public static final WriteHeaders NONE = new WriteHeaders(Optional.empty(), "");

    public WriteHeaders {
        Reason.check(reason);
    }

    public WriteHeaders withFence(String other) {
        return new WriteHeaders(Optional.of(other), reason);
    }

    public WriteHeaders withReason(String other) {
        return new WriteHeaders(fence, other);
    }

    public Request addTo(Request request) {
        return fence.map(text -> request.withHeader(Headers.FENCE, text))
                .orElse(request)
                .withReason(reason);
    }
}
