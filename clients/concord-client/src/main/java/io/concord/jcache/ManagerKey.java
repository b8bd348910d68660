package io.concord.jcache;

import io.concord.jcache.foreign.ForeignUri;
import java.net.URI;

/**
 * Identifies a cache manager.
 *
 * @param uri has semicolons instead of commas between the hosts: Micrometer uses the URI in names of MBeans, which a comma would
 *     cut. A comma in the name of a file is escaped
 */
record ManagerKey(URI uri, ClassLoader classLoader) {
    ManagerKey {
        uri = URI.create(uri.toString().replace(",", ForeignUri.isForeign(uri) ? "%2C" : ";"));
    }
}
