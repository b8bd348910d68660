/** Registers the JCache (JSR-107) provider of {@code concord-client}, without a second copy of its packages. */
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic"})
module io.concord.jcache {
    requires transitive cache.api;
    requires transitive io.concord.client;
    // The client needs these, but as an automatic module it cannot require them.
    requires java.management;
    requires java.net.http;
    requires jdk.unsupported;

    provides javax.cache.spi.CachingProvider with
            io.concord.jcache.thin.Providers.Caches;
    provides java.util.spi.ToolProvider with
            io.concord.jcache.thin.Providers.Binding;
}
