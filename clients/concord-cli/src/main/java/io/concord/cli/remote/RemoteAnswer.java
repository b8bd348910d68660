package io.concord.cli.remote;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.JsonValues;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A successful response of the cluster, with a status below 300.
 *
 * @param endpoint the address that answered
 * @param text the body
 */
public record RemoteAnswer(URI endpoint, int status, HttpHeaders headers, String text) {
    private static final Pattern REVISION = Pattern.compile("\\d{1,18}");

    /** Returns the revision in the {@code ETag}. A proxy may have made {@code W/"7"} or {@code "7-gzip"} of {@code "7"}. */
    public static Optional<Long> revision(HttpHeaders headers) {
        var revision = REVISION.matcher(headers.firstValue("ETag").orElse(""));
        return revision.find() ? Optional.of(Long.valueOf(revision.group())) : Optional.empty();
    }

    /**
     * Returns the body.
     *
     * @throws CommandFailure if it is not a JSON object
     */
    public JsonObject json() {
        try {
            return JsonValues.object(text);
        } catch (IOException e) {
            throw CommandFailure.local(endpoint + " did not answer with JSON; is it the right address?", e);
        }
    }
}
