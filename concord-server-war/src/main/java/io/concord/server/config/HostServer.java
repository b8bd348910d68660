package io.concord.server.config;

import java.util.List;
import java.util.Map;

/**
 * What the server around the application adds to the configuration.
 *
 * @param shipped whether Concord manages the certificates of the server
 * @param defaults values for settings that are not set
 * @param gaps protections that the server lacks; each one refuses the start
 */
public record HostServer(boolean shipped, Map<String, String> defaults, List<String> gaps) {
    public HostServer {
        defaults = Map.copyOf(defaults);
        gaps = List.copyOf(gaps);
    }
}
