package io.concord.settings;

import java.time.Duration;

/**
 * The timeouts and limits of a connection; each is a key of {@link ClientKey}.
 *
 * @param timeout of an operation, including all retries
 * @param connectTimeout of the connection to one endpoint
 * @param requestsInFlightMax the maximum number of concurrent requests to one endpoint
 * @param operationsMax the maximum number of operations that are under way or waiting
 * @param operationBytesMax the maximum size of the keys and values of these operations
 * @param batchOperationsMax the maximum number of operations in one request
 * @param batchBytesMax the maximum size of a request with more than one operation
 */
public record TransportSettings(
        Duration timeout,
        Duration connectTimeout,
        int requestsInFlightMax,
        int operationsMax,
        long operationBytesMax,
        int batchOperationsMax,
        int batchBytesMax) {

    /** The defaults. */
    public static final TransportSettings STANDARD = of(SettingSources.none());

    static TransportSettings of(SettingSources sources) {
        return new TransportSettings(
                Duration.ofMillis(sources.number(ClientKey.TIMEOUT_MILLIS)),
                Duration.ofMillis(sources.number(ClientKey.CONNECT_TIMEOUT_MILLIS)),
                (int) sources.number(ClientKey.REQUESTS_IN_FLIGHT_MAX),
                (int) sources.number(ClientKey.OPERATIONS_MAX),
                sources.number(ClientKey.OPERATION_BYTES_MAX),
                (int) sources.number(ClientKey.BATCH_OPERATIONS_MAX),
                (int) sources.number(ClientKey.BATCH_BYTES_MAX));
    }
}
