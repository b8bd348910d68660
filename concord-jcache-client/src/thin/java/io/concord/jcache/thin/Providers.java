package io.concord.jcache.thin;

import io.concord.jcache.ConcordCachingProvider;
import io.concord.jcache.management.ModuleBinding;
import java.util.spi.ToolProvider;
import javax.cache.spi.CachingProvider;

/** Factories for {@link java.util.ServiceLoader}, because a module cannot name the class of another module as a provider. */
public final class Providers {
    private Providers() {}

    public interface Caches {
        static CachingProvider provider() {
            return new ConcordCachingProvider();
        }
    }

    public interface Binding {
        static ToolProvider provider() {
            return new ModuleBinding();
        }
    }
}
