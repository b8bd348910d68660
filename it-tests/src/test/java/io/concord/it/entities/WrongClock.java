package io.concord.it.entities;

import static net.bytebuddy.matcher.ElementMatchers.named;

import java.lang.invoke.MethodHandles;
import java.time.Duration;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.MemberSubstitution;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.pool.TypePool;
import org.hibernate.cache.spi.support.SimpleTimestamper;
import org.hibernate.cache.spi.support.StorageAccess;

/** Replaces the clock from which Hibernate takes all timestamps of its cache. */
public final class WrongClock {
    private static volatile long errorMillis;

    private WrongClock() {}

    /** Must be called before Hibernate starts. */
    static void install(Duration error) throws ReflectiveOperationException {
        errorMillis = error.toMillis();
        var timestamper = TypePool.Default.ofSystemLoader()
                .describe("org.hibernate.cache.spi.support.SimpleTimestamper")
                .resolve();
        var changed = new ByteBuddy()
                .redefine(timestamper, ClassFileLocator.ForClassLoader.ofSystemLoader())
                .visit(MemberSubstitution.strict()
                        .method(named("currentTimeMillis"))
                        .replaceWith(WrongClock.class.getMethod("millis"))
                        .on(named("next")))
                .make();
        MethodHandles.privateLookupIn(StorageAccess.class, MethodHandles.lookup())
                .defineClass(changed.getBytes());
        long before = millis();
        long shown = SimpleTimestamper.next() / SimpleTimestamper.ONE_MS;
        if (shown < before || shown > millis()) {
            throw new IllegalStateException("Hibernate does not use the replaced clock");
        }
    }

    public static long millis() {
        return System.currentTimeMillis() + errorMillis;
    }
}
