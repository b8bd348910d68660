package io.concord.spring.internal;

import io.concord.spi.Suspendable;
import io.concord.spi.Suspension;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.SourceFilteringListener;

/**
 * Concord's cache managers in one context. Each manager adds itself, because a library can hide its bean behind a wrapper. While the
 * context is stopped, their connections and those of other beans are suspended.
 */
public class ManagerBeans extends Suspension implements SmartLifecycle {
    private static final String NAME = ManagerBeans.class.getName();

    private final DefaultListableBeanFactory beans;
    private final Map<String, Member> members = new ConcurrentHashMap<>();
    private final Set<String> prepared = ConcurrentHashMap.newKeySet();

    /**
     * A manager without its wrappers.
     *
     * @param isCreating tests whether the manager itself is creating the JCache cache with a name
     */
    public record Member(CacheManager manager, Suspendable connection, Predicate<String> isCreating) {}

    private ManagerBeans(DefaultListableBeanFactory beans) {
        this.beans = beans;
    }

    /** Adds the manager with this bean name. The result removes it. */
    public static Runnable add(@Nullable ApplicationContext context, String name, Member member) {
        if (!(context instanceof ConfigurableApplicationContext open)
                || !(open.getBeanFactory() instanceof DefaultListableBeanFactory beans)) {
            return () -> {};
        }
        var members = in(beans).orElseGet(() -> register(open, beans)).members;
        members.put(name, member);
        return () -> members.remove(name, member);
    }

    private static ManagerBeans register(ConfigurableApplicationContext context, DefaultListableBeanFactory beans) {
        var managers = new ManagerBeans(beans);
        try {
            beans.registerSingleton(NAME, managers);
        } catch (IllegalStateException byOtherThread) {
            return in(beans).orElseThrow(() -> byOtherThread);
        }
        context.addApplicationListener(
                new SourceFilteringListener(context, event -> {
                    if (event instanceof ContextRefreshedEvent) {
                        managers.prepareWrapped();
                    } else if (event instanceof ContextClosedEvent) {
                        managers.beginShutdown();
                    }
                }) {
                    @Override
                    public int getOrder() {
                        return HIGHEST_PRECEDENCE;
                    }
                });
        return managers;
    }

    /** Returns empty while the factory has created no manager. */
    public static Optional<ManagerBeans> in(@Nullable BeanFactory beans) {
        return Optional.ofNullable(
                beans instanceof SingletonBeanRegistry all ? (ManagerBeans) all.getSingleton(NAME) : null);
    }

    /** Returns the managers that exist so far, by the names of their beans. */
    public static Map<String, Member> members(BeanFactory beans) {
        return in(beans).map(managers -> Map.copyOf(managers.members)).orElseGet(Map::of);
    }

    /** Tells the wrapped managers that all beans exist. Spring tells only their wrappers. */
    public void prepareWrapped() {
        members.forEach((name, member) -> {
            if (member.manager() instanceof SmartInitializingSingleton manager
                    && !(beans.getSingleton(name) instanceof SmartInitializingSingleton)
                    && prepared.add(name)) {
                manager.afterSingletonsInstantiated();
            }
        });
    }

    @Override
    protected Stream<?> beforeStop() {
        // A failed start stops the context without an event. Spring destroys the newest bean first.
        beans.registerDisposableBean(NAME, this::beginShutdown);
        return Stream.concat(
                members.values().stream().map(Member::connection),
                Stream.of(beans.getSingletonNames()).map(beans::getSingleton));
    }

    /** Stops after the application's beans. Stops before the starter's life cycle, which would not wait for the last writes. */
    @Override
    public int getPhase() {
        return Integer.MIN_VALUE + 1;
    }

    /** A paused test context still runs its web server, and follows the reset of its store. */
    @Override
    public boolean isPauseable() {
        return false;
    }
}
