package io.concord.spring.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.springframework.util.ClassUtils;

/** One method of the generated bean, which has a method for each combination. */
record Signature(Returns returns, Caching caching, Advice advice) {
    enum Returns {
        OBJECT("Object"),
        GENERIC("T"),
        LIST("java.util.List<T>"),
        OPTIONAL("java.util.Optional<Object>"),
        FUTURE("java.util.concurrent.CompletableFuture<T>"),
        STAGE("java.util.concurrent.CompletionStage<Object>"),
        MONO("reactor.core.publisher.Mono<Object>"),
        FLUX("reactor.core.publisher.Flux<Object>");

        private final String source;

        Returns(String source) {
            this.source = source;
        }

        boolean isDeferred() {
            return compareTo(FUTURE) >= 0;
        }
    }

    /** In the annotations, ONE and BOTH stand for the caches and the key. The default cache is that of ONE. */
    enum Caching {
        READ("@Cacheable(ONE)"),
        READ_SYNC("@Cacheable(ONE, sync = true)"),
        READ_TWO("@Cacheable(BOTH)"),
        READ_UNLESS("@Cacheable(key = \"#p0\", unless = \"#result == null\")"),
        READ_OR_REFRESH("@Cacheable(ONE, condition = \"!#p2\") @CachePut(ONE, condition = \"#p2\")"),
        READ_AND_REFRESH("@Cacheable(ONE, unless = \"#result == 'none'\") @CachePut(ONE, condition = \"#p2\")"),
        PUT("@CachePut(BOTH)"),
        EVICT("@CacheEvict(BOTH)"),
        EVICT_BEFORE("@CacheEvict(BOTH, beforeInvocation = true)"),
        CLEAR("@CacheEvict(BOTH, allEntries = true)"),
        PUT_AND_EVICT("@CachePut(ONE) @CacheEvict(cacheNames = \"pages\", key = \"#p0\")");

        private final String source;

        Caching(String source) {
            this.source = source.replace("ONE", "cacheNames = \"prices\", key = \"#p0\"")
                    .replace("BOTH", "cacheNames = {\"prices\", \"pages\"}, key = \"#p0\"");
        }

        boolean canRefresh() {
            return this == READ_OR_REFRESH || this == READ_AND_REFRESH;
        }

        boolean reads() {
            return compareTo(PUT) < 0;
        }
    }

    enum Advice {
        NONE(""),
        TRANSACTIONAL("@org.springframework.transaction.annotation.Transactional"),
        ASYNC("@org.springframework.scheduling.annotation.Async");

        private final String source;

        Advice(String source) {
            this.source = source;
        }

        boolean fits(Returns returns) {
            return this != ASYNC || returns == Returns.FUTURE;
        }
    }

    static final List<Signature> ALL = Stream.of(Returns.values())
            .flatMap(returns -> Stream.of(Advice.values())
                    .filter(advice -> advice.fits(returns))
                    .flatMap(advice ->
                            Stream.of(Caching.values()).map(caching -> new Signature(returns, caching, advice))))
            .toList();

    /** Returns the name of the method. */
    @Override
    public String toString() {
        return returns + "_" + caching + "_" + advice;
    }

    /** Returns whether the bean also has a method of this name whose second parameter is the key. */
    boolean isOverloaded() {
        return caching == Caching.READ;
    }

    private String source() {
        var method =
                "%s %s public %s %s(Object key, java.util.concurrent.Callable<?> body, boolean refreshes) throws Exception { return (%3$s) body.call(); }%n"
                        .formatted(caching.source, advice.source, returns.source, this);
        var overload = method.replace("#p0", "#p1")
                .replace(
                        "Object key, java.util.concurrent.Callable<?> body, boolean refreshes",
                        "java.util.concurrent.Callable<?> body, Object key");
        return isOverloaded() ? method + overload : method;
    }

    /** Compiles and loads the class of the bean. It inherits its methods from a generic class. */
    static synchronized Class<?> compile(Path folder) throws IOException, IllegalAccessException {
        var name = Signature.class.getPackageName() + ".Shop";
        // Another test can have loaded the class already.
        if (ClassUtils.isPresent(name, Signature.class.getClassLoader())) {
            return ClassUtils.resolveClassName(name, Signature.class.getClassLoader());
        }
        var source = Files.writeString(folder.resolve("Methods.java"), """
                package %s;
                import org.springframework.cache.annotation.*;
                class Shop extends Methods<Object> {}
                @CacheConfig(cacheNames = "prices")
                public class Methods<T> { %s }
                """.formatted(
                        Signature.class.getPackageName(),
                        ALL.stream().map(Signature::source).collect(Collectors.joining())));
        var errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, null, errors, "-proc:none", source.toString());
        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
        MethodHandles.lookup().defineClass(Files.readAllBytes(folder.resolve("Methods.class")));
        return MethodHandles.lookup().defineClass(Files.readAllBytes(folder.resolve("Shop.class")));
    }
}
