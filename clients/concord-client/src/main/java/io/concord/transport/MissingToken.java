package io.concord.transport;

import io.concord.core.protocol.client.ErrorAnswer;
import io.concord.settings.ClientKey;
import java.net.http.HttpHeaders;

/** Names the settings for a token that the client lacks. The server's own words name an HTTP header, which users never write. */
public final class MissingToken {
    public static final String ADVICE =
            "; set CONCORD_TOKEN, " + ClientKey.TOKEN.key() + " or " + ClientKey.TOKEN_FILE.key();

    private MissingToken() {}

    /**
     * Returns the answer to a request that was sent without a token. A challenge without a description asks for a token (RFC 6750 §3).
     * One with a description has another cause, such as the client's certificate.
     */
    static ErrorAnswer explained(ErrorAnswer error, HttpHeaders headers) {
        boolean asksForToken = headers.firstValue("WWW-Authenticate")
                .filter(challenge -> !challenge.contains("error_description"))
                .isPresent();
        return asksForToken && error.code().isPresent() ? error.saying("the request has no token" + ADVICE) : error;
    }
}
