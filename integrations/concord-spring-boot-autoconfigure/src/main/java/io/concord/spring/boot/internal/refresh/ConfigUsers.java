package io.concord.spring.boot.internal.refresh;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationPropertiesBean;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.ClassUtils;

/**
 * Finds the beans that use a property: singletons with {@code @ConfigurationProperties}, and beans with {@code @RefreshScope}. It
 * records the names that are looked up while such a bean is created, which include those in placeholders and those without a value.
 * A bean with {@code @RefreshScope} that can get values in other ways counts as a user of every name that the application has looked up.
 */
public final class ConfigUsers implements InstantiationAwareBeanPostProcessor, PriorityOrdered {
    /** An application can compute names without end. From this number on, every name counts as looked up. */
    private static final int NAMES_MAX = 50_000;

    private final boolean followsLateReads;
    private final Set<String> allReads = ConcurrentHashMap.newKeySet();
    private final ConfigurableApplicationContext context;
    private final ConfigurableListableBeanFactory beans;
    /** Spring announces only the first creation of a bean, so beans with {@code @RefreshScope} stay in here. */
    private final Set<String> watched = ConcurrentHashMap.newKeySet();

    private final Map<String, Set<String>> reads = new ConcurrentHashMap<>();
    /** The binder looks up the prefix of a bean, but the bean uses only its own properties below it. */
    private final Map<String, String> prefixes = new ConcurrentHashMap<>();
    /** Beans with {@code @RefreshScope} that can get values unnoticed. */
    private final Set<String> withLookups = ConcurrentHashMap.newKeySet();

    // Justification: the value belongs to one application context, and is removed after use.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<String> rebound = new ThreadLocal<>();

    public ConfigUsers(ConfigurableApplicationContext context, boolean followsLateReads) {
        this.context = context;
        beans = context.getBeanFactory();
        this.followsLateReads = followsLateReads;
    }

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE - 1;
    }

    @Override
    public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String bean) {
        if (beans.containsBeanDefinition(bean) && (definition(bean).isSingleton() || isRefreshScoped(bean))) {
            watched.add(bean);
        }
        return null;
    }

    @Override
    public Object postProcessAfterInitialization(Object instance, String bean) {
        if (!watched.contains(bean)) {
            return instance;
        }
        var properties = ConfigurationPropertiesBean.get(context, instance, bean);
        if (properties != null && !(instance instanceof Map)) {
            prefixes.put(bean, properties.getAnnotation().prefix());
        }
        if (!isRefreshScoped(bean)) {
            watched.remove(bean);
        } else if (BeanLookups.arePossible(
                        ClassUtils.getUserClass(instance), definition(bean).getResolvedFactoryMethod())
                || (followsLateReads && properties == null && canReadLate(ClassUtils.getUserClass(instance), bean))) {
            withLookups.add(bean);
        }
        if (properties != null || isRefreshScoped(bean)) {
            readsOf(bean);
        } else {
            reads.remove(bean);
        }
        return instance;
    }

    /** The class of a library can read late only through a bean of the application. */
    private boolean canReadLate(Class<?> type, String bean) {
        var dependencies = Arrays.stream(beans.getDependenciesForBean(bean))
                .filter(beans::containsBean)
                .<Class<?>>map(name ->
                        ClassUtils.getUserClass(Objects.requireNonNullElse(beans.getType(name, false), Object.class)))
                .toList();
        return ConfigBeans.isOfApplication(beans, type)
                ? BeanLookups.canKeepValues(type, dependencies)
                : dependencies.stream()
                        .anyMatch(one -> ConfigBeans.isOfApplication(beans, one) && BeanLookups.hasLookup(one));
    }

    boolean isRefreshScoped(String bean) {
        return "refresh".equals(definition(bean).getScope());
    }

    private RootBeanDefinition definition(String bean) {
        return (RootBeanDefinition) beans.getMergedBeanDefinition(bean);
    }

    private Set<String> readsOf(String bean) {
        return reads.computeIfAbsent(bean, first -> ConcurrentHashMap.newKeySet());
    }

    public void noteRead(String property) {
        if (followsLateReads && allReads.size() < NAMES_MAX) {
            allReads.add(property);
        }
        var current = rebound.get();
        if (current != null && reads.containsKey(current)) {
            readsOf(current).add(property);
        }
        for (var bean : watched) {
            if (beans.isCurrentlyInCreation(bean)) {
                readsOf(bean).add(property);
            }
        }
    }

    /** Records the names that are looked up while an existing bean is bound again. */
    void rebinding(String bean, Runnable binding) {
        rebound.set(bean);
        try {
            binding.run();
        } finally {
            rebound.remove();
        }
    }

    /** Returns the beans that use one of the properties, also through other beans. Each comes after its dependencies. */
    Set<String> of(Set<String> properties) {
        var search = new Search(new HashSet<>(), new HashMap<>(), new LinkedHashSet<>());
        for (var property : properties) {
            // A map or a list uses all names below its own.
            var name = ConfigurationPropertyName.adapt(property, '.');
            search.names.add(name);
            for (; !name.isEmpty(); name = name.getParent()) {
                search.names.add(name);
            }
        }
        reads.keySet().forEach(bean -> uses(bean, search));
        if (!withLookups.isEmpty() && (!search.users.isEmpty() || wasRead(search.names))) {
            withLookups.forEach(bean -> search.answers.put(bean, true));
            search.users.addAll(withLookups);
            search.answers.values().removeIf(answer -> !answer);
            reads.keySet().forEach(bean -> uses(bean, search));
        }
        return search.users;
    }

    private boolean wasRead(Set<ConfigurationPropertyName> names) {
        return allReads.size() >= NAMES_MAX
                || allReads.stream().anyMatch(name -> names.contains(ConfigurationPropertyName.adapt(name, '.')));
    }

    private record Search(Set<ConfigurationPropertyName> names, Map<String, Boolean> answers, Set<String> users) {}

    private boolean uses(String bean, Search search) {
        var known = search.answers.putIfAbsent(bean, false);
        if (known != null) {
            return known;
        }
        boolean uses = reads.getOrDefault(bean, Set.of()).stream()
                .filter(name -> !name.equals(prefixes.get(bean)))
                .anyMatch(name -> search.names.contains(ConfigurationPropertyName.adapt(name, '.')));
        for (var dependency : beans.getDependenciesForBean(bean)) {
            uses |= uses(dependency, search);
        }
        if (ScopedProxyUtils.isScopedTarget(bean)) {
            // A call of another method with @Bean is noted under the name of the proxy.
            for (var dependency : beans.getDependenciesForBean(ScopedProxyUtils.getOriginalBeanName(bean))) {
                uses |= uses(dependency, search);
            }
        }
        if (reads.containsKey(ScopedProxyUtils.getTargetBeanName(bean))) {
            uses |= uses(ScopedProxyUtils.getTargetBeanName(bean), search);
        }
        search.answers.put(bean, uses);
        if (uses && reads.containsKey(bean)) {
            search.users.add(bean);
        }
        return uses;
    }
}
