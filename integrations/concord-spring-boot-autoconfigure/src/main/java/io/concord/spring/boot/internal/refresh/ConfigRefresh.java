package io.concord.spring.boot.internal.refresh;

import io.concord.spring.boot.internal.config.ImportedConfigs;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;

/**
 * Passes a commit on to the beans that use it: it binds {@code @ConfigurationProperties} again, and recreates beans with {@code
 * @RefreshScope}. It publishes the same events as a refresh of Spring Cloud Context.
 */
public final class ConfigRefresh
        implements SmartInitializingSingleton, ApplicationListener<EnvironmentChangeEvent>, Ordered {
    private static final System.Logger LOG = System.getLogger(ConfigRefresh.class.getName());

    private final ConfigurableApplicationContext context;
    private final ImportedConfigs configs;
    private final ConfigUsers users;

    /** The event after a commit. This class binds only the beans that use its properties. */
    static final class Commit extends EnvironmentChangeEvent {
        private static final long serialVersionUID = 1;

        Commit(ApplicationContext context, Set<String> names) {
            super(context, names);
        }
    }

    public ConfigRefresh(ConfigurableApplicationContext context, ImportedConfigs configs, ConfigUsers users) {
        this.context = context;
        this.configs = configs;
        this.users = users;
    }

    @Override
    public void afterSingletonsInstantiated() {
        configs.follow(this::refresh);
    }

    @Override
    public void onApplicationEvent(EnvironmentChangeEvent event) {
        if (!(event instanceof Commit commit)) {
            configs.afterRefresh();
        } else if (context.equals(commit.getSource())) {
            users.of(commit.getKeys()).stream()
                    .filter(bean -> !users.isRefreshScoped(bean))
                    .forEach(bean -> rebind(bean, commit.getKeys()));
        }
    }

    /** Runs before the application's listeners and the rebinder, but after libraries that cache properties, such as Jasypt. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE + 1;
    }

    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    private void refresh(Set<String> names) {
        publish(new Commit(context, names), names);
        context.getBeanProvider(RefreshScope.class).ifUnique(scope -> {
            recreate(
                    scope,
                    users.of(names).stream().filter(users::isRefreshScoped).toList());
            publish(new RefreshScopeRefreshedEvent(), names);
        });
    }

    private void rebind(String bean, Set<String> names) {
        var own = context.getBeanProvider(ConfigBeans.class).getIfUnique();
        if (own != null && own.isImmutable(bean)) {
            LOG.log(
                    Level.WARNING,
                    "bean '" + bean + "' keeps its old values after a change of " + names
                            + " until the next start, because it is immutable");
            return;
        }
        context.getBeanProvider(ConfigurationPropertiesRebinder.class)
                .ifUnique(rebinder -> attempt(
                        bean, "keeps its old values", () -> users.rebinding(bean, () -> rebinder.rebind(bean))));
    }

    private void recreate(RefreshScope scope, List<String> beans) {
        var accepting = beans.stream()
                .filter(bean -> attempt(bean, "keeps its old values", () -> tryOut(bean)))
                .toList();
        accepting.forEach(bean -> attempt(bean, "cannot be destroyed", () -> dispose(scope, bean)));
        // Now instead of with the next call, which could read one value before the next commit and one after it.
        accepting.forEach(bean -> attempt(bean, "fails with each call", () -> context.getBean(bean)));
    }

    private void tryOut(String bean) {
        users.rebinding(bean, () -> ConfigRefusals.checkValues(context.getBeanFactory(), bean));
        context.getBeanProvider(ConfigBeans.class).ifUnique(own -> users.rebinding(bean, () -> own.tryOut(bean)));
    }

    private static void dispose(RefreshScope scope, String bean) {
        if (ScopedProxyUtils.isScopedTarget(bean)) {
            scope.refresh(bean);
        } else {
            // The scope finds a single bean only by the name that it has behind a proxy.
            scope.refreshAll();
        }
    }

    private void publish(Object event, Set<String> names) {
        try {
            context.publishEvent(event);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "a listener of the application failed after a change of " + names, e);
        }
    }

    /** Returns whether a step succeeds. One bean that refuses its values does not affect the others. */
    private static boolean attempt(String bean, String consequence, Runnable step) {
        try {
            step.run();
            return true;
        } catch (RuntimeException e) {
            ConfigRefusals.log(bean, consequence, e);
            return false;
        }
    }
}
