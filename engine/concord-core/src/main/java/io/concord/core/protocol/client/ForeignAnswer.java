package io.concord.core.protocol.client;

import io.concord.core.model.Escaped;
import io.concord.core.protocol.ErrorCode.Effect;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An HTTP answer that does not come from Concord but from a proxy, from a server that has not started Concord yet, or from a
 * different server.
 *
 * @param text describes the sender of the answer and what to do
 */
record ForeignAnswer(Effect effect, String text) {
    private static final int SERVER_ERROR = 500;
    private static final int REDIRECTION = 300;
    private static final int BAD_REQUEST = 400;
    private static final int SHOWN_CHARACTERS_MAX = 300;

    /** How nginx, Apache, Tomcat and servers in Go answer plain HTTP at a port with TLS. */
    private static final Pattern TLS_REQUIRED =
            Pattern.compile("plain HTTP|HTTP request to an HTTPS server|requires TLS", Pattern.CASE_INSENSITIVE);

    /**
     * Interprets the status of an answer without a problem document.
     *
     * @param location the {@code Location} header of a redirect
     * @param body a page or a text for people
     */
    static ForeignAnswer of(int status, Optional<String> location, String body) {
        if (status < REDIRECTION) {
            return new ForeignAnswer(
                    Effect.INDETERMINATE, describe(status, "a proxy answered with a web page, perhaps to log in"));
        }
        if (status >= SERVER_ERROR) {
            // A proxy also answers 502 or 504 after it has passed a request on.
            return new ForeignAnswer(Effect.INDETERMINATE, describe(status, ofAServer(status)));
        }
        if (status < BAD_REQUEST) {
            return new ForeignAnswer(Effect.REFUSED, describe(status, redirect(location)));
        }
        if (status == BAD_REQUEST && TLS_REQUIRED.matcher(body).find()) {
            return new ForeignAnswer(
                    Effect.REFUSED, describe(status, "it requires TLS; use https:// instead of http://"));
        }
        return switch (status) {
            case 404 ->
                new ForeignAnswer(
                        Effect.UNAVAILABLE,
                        describe(
                                status,
                                "Concord has not started yet, or this is another server, or the endpoint lacks its context root (such as /concord)"));
            case 408, 425, 429 ->
                new ForeignAnswer(
                        Effect.UNAVAILABLE, describe(status, "a proxy does not accept requests at the moment"));
            case 413 ->
                new ForeignAnswer(
                        Effect.REFUSED,
                        describe(
                                status,
                                "a proxy does not accept a body of this size; raise its limit for bodies (in nginx client_max_body_size, by default 1 MiB)"));
            case 414, 431 ->
                new ForeignAnswer(
                        Effect.REFUSED,
                        describe(status, "a proxy does not accept a key or header of this length; raise its limits"));
            case 401, 407 ->
                new ForeignAnswer(Effect.REFUSED, describe(status, "a proxy requires its own credentials"));
            default ->
                new ForeignAnswer(Effect.REFUSED, describe(status, "a proxy or another server refused the request"));
        };
    }

    private static String describe(int status, String what) {
        return "status " + status + ", not from Concord: " + what;
    }

    private static String ofAServer(int status) {
        return switch (status) {
            case 502, 504 -> "a proxy got no answer from the node";
            case 503 -> "a proxy has no available node for the request, or a server is starting";
            default -> "a proxy or another server failed";
        };
    }

    /** Redirects are not followed, so that tokens are only ever sent to the configured endpoints. */
    private static String redirect(Optional<String> location) {
        return location.map(
                        target -> "it redirects to " + shown(target) + "; if that is Concord, use it as the endpoint")
                .orElse("it redirects without naming a location");
    }

    private static String shown(String target) {
        return Escaped.text(
                target.length() > SHOWN_CHARACTERS_MAX ? target.substring(0, SHOWN_CHARACTERS_MAX) + "…" : target);
    }
}
