package io.concord.jcache;

import java.net.URI;

/**
 * Identifies a cache manager.
 *
 * @param uri has semicolons instead of commas between the hosts: Micrometer uses the URI in names of MBeans, which a comma would
 *     cut
 */
record ManagerKey(URI uri, ClassLoader classLoader) {
    ManagerKey {
        uri = URI.create(uri.toString().replace(',', ';'));
    }
}
