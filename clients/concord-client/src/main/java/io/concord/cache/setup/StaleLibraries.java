package io.concord.cache.setup;

import static io.concord.settings.CacheSetting.EVICTABLE;
import static io.concord.settings.CacheSetting.STORE_BY_VALUE;

import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.Optional;

/**
 * Warns if a library opens a cache whose settings let it return stale values. The stack shows the library, so a jar that is only on
 * the class path causes no warning.
 */
public final class StaleLibraries {
    private static final System.Logger LOG = System.getLogger(StaleLibraries.class.getName());

    /** Counts the frames outside of Concord. A deeper frame can belong to a loader of the application that opens another cache. */
    private static final int CALLERS_MAX = 4;

    private enum Habit {
        /** The library loads between a {@code get} and a {@code put}. */
        PUTS_ITS_LOADS,

        /** The library skips an eviction if {@code getCache} returns null. */
        EVICTS_ONLY_KNOWN_CACHES
    }

    private enum Library {
        SHIRO("Shiro", "org.apache.shiro.realm.AuthorizingRealm.getAuthorizationCache", Habit.PUTS_ITS_LOADS),
        CAMEL("Camel", "org.apache.camel.component.jcache.policy.JCachePolicy.", Habit.PUTS_ITS_LOADS),
        DUBBO("Dubbo", "org.apache.dubbo.cache.support.jcache.JCache.", Habit.PUTS_ITS_LOADS),
        MYBATIS("MyBatis", "org.apache.ibatis.mapping.CacheBuilder.", Habit.PUTS_ITS_LOADS),
        CAYENNE("Cayenne", "org.apache.cayenne.jcache.JCacheQueryCache.createCache", Habit.EVICTS_ONLY_KNOWN_CACHES);

        final String title;

        /** The class that opens the cache, and the beginning of its method's name. */
        final String caller;

        final Habit habit;

        Library(String title, String caller, Habit habit) {
            this.title = title;
            this.caller = caller;
            this.habit = habit;
        }
    }

    private StaleLibraries() {}

    /**
     * Checks a new cache. Call it on the thread that opens the cache.
     *
     * @param isDeclared whether {@code getCache} finds the cache in an instance that has not created it
     * @param refusesSlowLoads whether a put after a miss counts as a load
     */
    public static void check(SetupResolver cache, boolean isDeclared, boolean refusesSlowLoads) {
        caller().ifPresent(library -> {
            var use = library.title + " uses cache '" + cache.name() + "', and can return stale values: ";
            if (library.habit == Habit.EVICTS_ONLY_KNOWN_CACHES && !isDeclared) {
                warn(
                        use + "an instance that has not read the cache skips its evictions",
                        "concord.client.cache-names=" + cache.name() + ", or add the name to that list");
            } else if (library.habit == Habit.PUTS_ITS_LOADS && !refusesSlowLoads) {
                warn(
                        use + "a slow load undoes an eviction",
                        cache.isLocal() ? cache.key(STORE_BY_VALUE) + "=false" : cache.key(EVICTABLE) + "=true");
            }
        });
    }

    private static Optional<Library> caller() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(frame -> frame.getClassName() + "." + frame.getMethodName())
                        .dropWhile(method -> method.startsWith("io.concord."))
                        .limit(CALLERS_MAX)
                        .flatMap(method ->
                                Arrays.stream(Library.values()).filter(library -> method.startsWith(library.caller)))
                        .findFirst());
    }

    private static void warn(String problem, String line) {
        LOG.log(Level.WARNING, problem + ". Set " + line + "; see docs/reference/jcache-reference.md#libraries");
    }
}
