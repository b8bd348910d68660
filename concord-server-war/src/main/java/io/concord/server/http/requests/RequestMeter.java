package io.concord.server.http.requests;

import java.time.Duration;

/** Counts and times requests, and logs slow ones. */
public interface RequestMeter {
    /** The operation of a request that was refused before its operation was known. */
    String NO_OPERATION = "none";

    /** The operation that takes as long as the caller wants to wait: a request for a lock. */
    String WAITING = "acquire";

    /** The result of a request that was served. */
    String OK = "ok";

    /**
     * Records a request whose response is about to be sent.
     *
     * @param path as received, without the query
     * @param result {@link #OK} or the error code
     */
    void finished(String method, String path, String operation, String result, Duration elapsed);
}
