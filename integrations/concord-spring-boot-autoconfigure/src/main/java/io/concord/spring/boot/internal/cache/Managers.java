package io.concord.spring.boot.internal.cache;

import io.concord.spi.Suspendable;
import io.concord.spring.ConcordCacheManager;
import io.concord.spring.ConcordSpringCache;
import io.concord.spring.internal.ManagerBeans;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanNotOfRequiredTypeException;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.util.function.SingletonSupplier;

/** Finds the real cache manager. Its bean can have another class: a library may wrap it, and a test may replace it. */
public class Managers implements DisposableBean, Suspendable {
    public static final String BEAN = "concordManagers";

    private final ConfigurableListableBeanFactory beans;
    private final SingletonSupplier<ConcordCacheManager> spare;
    private final CompletableFuture<Consumer<ConcordSpringCache>> spareListener = new CompletableFuture<>();
    private volatile boolean hasSpare;

    /** @param builder builds a manager with the starter's settings */
    public Managers(ConfigurableListableBeanFactory beans, Supplier<ConcordCacheManager> builder) {
        this.beans = beans;
        this.spare = SingletonSupplier.of(() -> {
            var built = builder.get();
            // Invalid settings fail here, so that only an open manager is kept.
            built.getCacheManager();
            // The manager then stays open until the application's beans are destroyed.
            built.setBeanFactory(beans);
            built.setBeanName(BEAN);
            built.addCreationListener(cache -> spareListener.thenAccept(listener -> listener.accept(cache)));
            hasSpare = true;
            return built;
        });
    }

    /** Returns the managers by the names of their beans, and creates the lazy ones. */
    public static Map<String, ManagerBeans.Member> all(ListableBeanFactory beans) {
        Stream.of(ConcordCacheManager.class, JCacheCacheManager.class)
                .flatMap(type -> Stream.of(beans.getBeanNamesForType(type, false, true)))
                .forEach(beans::getBean);
        return ManagerBeans.members(beans);
    }

    /** Returns the only or the primary manager; empty if a test has replaced it. */
    public static Optional<ConcordCacheManager> unique(ConfigurableListableBeanFactory beans) {
        return ofBean(beans).or(() -> wrapped(beans));
    }

    private static Optional<ConcordCacheManager> ofBean(BeanFactory beans) {
        try {
            // A mock of the class has no client.
            return Optional.ofNullable(
                            beans.getBeanProvider(ConcordCacheManager.class).getIfUnique())
                    .filter(manager -> manager.getCacheManager() != null);
        } catch (BeanNotOfRequiredTypeException wrapped) {
            return Optional.empty();
        }
    }

    private static Optional<ConcordCacheManager> wrapped(ConfigurableListableBeanFactory beans) {
        return ManagerBeans.members(beans).entrySet().stream()
                .filter(named -> named.getValue().manager() instanceof ConcordCacheManager
                        && beans.containsBeanDefinition(named.getKey()))
                .max(Comparator.comparing(
                        named -> beans.getBeanDefinition(named.getKey()).isPrimary()))
                .map(named -> (ConcordCacheManager) named.getValue().manager());
    }

    /** Returns the manager of the context. If there is none, Hibernate and the follower of a database get one of their own. */
    public ConcordCacheManager real() {
        return unique(beans).orElseGet(spare::obtain);
    }

    /** Sets the one listener for the earlier and later caches that the application builds with a manager that is no bean. */
    public void listenToSpare(Consumer<ConcordSpringCache> listener) {
        spareListener.complete(listener);
    }

    @Override
    public Runnable suspend() {
        return Suspendable.all(hasSpare ? Stream.of(spare.obtain().getCacheManager()) : Stream.empty());
    }

    @Override
    public void destroy() {
        if (hasSpare) {
            spare.obtain().destroy();
        }
    }
}
