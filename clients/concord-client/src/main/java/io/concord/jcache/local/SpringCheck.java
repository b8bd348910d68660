package io.concord.jcache.local;

import io.concord.cache.local.MapAccess;
import java.util.concurrent.atomic.AtomicLong;

/** Warns once if Spring fills a local cache without Concord's adapter. Needs no class of Spring. Thread-safe. */
final class SpringCheck {
    /** The adapter overrides each method of this class that calls the cache. */
    private static final String SPRINGS_CACHE = "org.springframework.cache.jcache.JCacheCache";

    private static final int FRAMES_MAX = 24;

    private final MapAccess contents;
    private final AtomicLong puts = new AtomicLong();

    SpringCheck(MapAccess contents) {
        this.contents = contents;
    }

    /** Looks at the puts 1, 2, 4 and so on, because a stack walk is slow, and the application may fill the cache itself first. */
    void putCalled() {
        if (Long.bitCount(puts.incrementAndGet()) == 1 && isCalledBySpring()) {
            contents.warnOnce(
                    "is used by Spring without Concord's starter",
                    "evictions ignore transactions, which leaves stale values, and each load can evict the values of the other"
                            + " instances. Add io.concord:concord-spring-boot-starter, and set spring.cache.type=jcache. Without"
                            + " Spring Boot, add concord-spring-adapter and a ConcordCachePostProcessor bean; see docs/caches/ehcache.md");
        }
    }

    private static boolean isCalledBySpring() {
        return StackWalker.getInstance()
                .walk(frames -> frames.limit(FRAMES_MAX)
                        .anyMatch(frame -> frame.getClassName().equals(SPRINGS_CACHE)));
    }
}
