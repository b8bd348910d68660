package io.concord.cli.remote;

import io.concord.core.protocol.client.TransportFailure;
import java.io.IOException;
import java.net.URI;

/**
 * Why a request got no answer.
 *
 * @param maybeSent whether the endpoint may have received the request
 * @param reason in words
 */
record Unanswered(boolean maybeSent, String reason) {
    static Unanswered of(URI endpoint, IOException failure) {
        var kind = TransportFailure.of(failure, endpoint);
        var hint = kind == TransportFailure.CERTIFICATE_UNTRUSTED ? "; --ca-file names the certificates to trust" : "";
        return new Unanswered(kind.maybeSent(), kind.text(failure) + hint);
    }
}
