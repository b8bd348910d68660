package io.concord.settings;

import java.util.Arrays;
import java.util.List;

/**
 * Says how libraries may open a cache manager and its caches.
 *
 * @param cacheNames names and patterns of the caches that exist without {@code createCache}
 * @param ignoresForeignUri whether the URI of a manager may name another provider's file
 * @param hasEndpointsProperty whether the manager's own properties have the address, which overrides any URI
 */
public record OpeningSettings(List<String> cacheNames, boolean ignoresForeignUri, boolean hasEndpointsProperty) {
    static final OpeningSettings STANDARD = new OpeningSettings(List.of(), false, false);

    static OpeningSettings of(SettingSources sources, boolean ignoresForeignUri) {
        var names = sources.anywhere(ClientKey.CACHE_NAMES).stream()
                .flatMap(found -> Arrays.stream(found.value().toString().split(",")))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
        return new OpeningSettings(
                names, ignoresForeignUri, sources.property(ClientKey.ENDPOINTS).isPresent());
    }
}
