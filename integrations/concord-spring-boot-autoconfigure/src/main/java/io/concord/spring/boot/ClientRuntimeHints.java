package io.concord.spring.boot;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ReflectiveMethodInvocation;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.cache.support.NullValue;
import org.springframework.util.ClassUtils;

/**
 * Hints for native images. They register what the client looks up by name, and the types that Spring's caches serialize
 * themselves: keys of several parameters, and null.
 */
final class ClientRuntimeHints implements RuntimeHintsRegistrar {
    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
        hints.reflection()
                // Applications without caches do not have the API of JCache, which this class needs.
                .registerTypeIfPresent(
                        classLoader,
                        "io.concord.jcache.ConcordCachingProvider",
                        MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS);
        hints.reflection()
                .registerType(CacheAspectSupport.class, type -> type.withField("initialized"))
                .registerType(
                        ReflectiveMethodInvocation.class,
                        type -> type.withField("interceptorsAndDynamicMethodMatchers")
                                .withField("currentInterceptorIndex"));
        registerSerialization(hints, SimpleKey.class);
        registerSerialization(hints, NullValue.class);

        Boot3.registerHints(hints, classLoader);
        hints.resources()
                .registerPattern("META-INF/services/javax.cache.spi.CachingProvider")
                .registerPattern("META-INF/services/io.concord.jcache.api.ValueFormatProvider")
                .registerPattern("io/concord/transport/version.txt")
                .registerPattern("io/concord/transport/commit.txt")
                .registerPattern("concord.properties");
    }

    // Justification: Spring Framework before 7.0.6 has only the deprecated way.
    @SuppressWarnings("removal")
    private static void registerSerialization(RuntimeHints hints, Class<? extends Serializable> type) {
        if (ClassUtils.hasMethod(ReflectionHints.class, "registerJavaSerialization", Class.class)) {
            hints.reflection().registerJavaSerialization(type);
        } else {
            hints.serialization().registerType(type);
        }
    }
}
