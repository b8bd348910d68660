package io.concord.it;

import java.net.URI;
import java.util.Properties;
import javax.cache.Cache;
import javax.cache.CacheException;
import javax.cache.CacheManager;
import javax.cache.Caching;
import javax.cache.configuration.MutableConfiguration;

/**
 * A small application that needs only the client's jar and the cache API, nothing else of the tests. {@link ClientJarIT} runs it
 * from this source. Its arguments are the URI of a server that never answers, and the URI of one that does not run.
 */
final class JarApplication {
    private JarApplication() {}

    public static void main(String[] arguments) {
        try (var provider = Caching.getCachingProvider()) {
            say("provider", provider.getClass().getName());
            var silent = provider.getCacheManager(URI.create(arguments[0]), null, timeout("60000"));
            say("opened", cache(silent).getName());
            var absent = provider.getCacheManager(URI.create(arguments[1]), null, timeout("1000"));
            say("failed", failure(cache(absent)));
        }
    }

    private static Properties timeout(String millis) {
        var properties = new Properties();
        properties.setProperty("concord.client.timeout-millis", millis);
        return properties;
    }

    private static Cache<String, String> cache(CacheManager manager) {
        return manager.createCache(
                "users", new MutableConfiguration<String, String>().setTypes(String.class, String.class));
    }

    private static String failure(Cache<String, String> cache) {
        try {
            return "not: " + cache.get("alice");
        } catch (CacheException e) {
            return e.toString().replace('\n', ' ');
        }
    }

    private static void say(String what, String value) {
        System.out.println(what + " " + value);
    }
}
