package io.concord.client;

import java.util.Map;

/**
 * An instance of a service.
 *
 * @param service the name of the service
 * @param id identifies the instance within the service
 * @param address at which clients reach the instance
 * @param port from 1 to 65535
 * @param metadata other data for clients, such as a zone
 */
public record Instance(String service, String id, String address, int port, Map<String, String> metadata) {
    public Instance {
        metadata = Map.copyOf(metadata);
    }

    /** Creates an instance without metadata, whose id is {@code address:port}. */
    public Instance(String service, String address, int port) {
        this(service, address + ":" + port, address, port, Map.of());
    }
}
