package io.concord.spring.boot;

import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.function.Consumer;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ApplicationContext;

/**
 * Passes changed properties on to the beans, as a refresh of Spring Cloud Context does: it binds {@code @ConfigurationProperties}
 * again, and recreates the beans with {@code @RefreshScope}.
 */
record ConfigRefresh(
        ApplicationContext context,
        ObjectProvider<ConfigurationPropertiesRebinder> rebinder,
        ObjectProvider<RefreshScope> scope)
        implements Consumer<Set<String>> {
    private static final System.Logger LOG = System.getLogger(ConfigRefresh.class.getName());

    @Override
    public void accept(Set<String> names) {
        try {
            context.publishEvent(new EnvironmentChangeEvent(context, names));
        } catch (RuntimeException e) {
            // The rebinder has stopped at the first bean that does not accept its values.
            var beans = rebinder.getIfAvailable();
            if (beans == null
                    || beans.getBeanNames().stream()
                                    .filter(bean -> !rebind(beans, bean))
                                    .count()
                            == 0) {
                LOG.log(Level.WARNING, "a listener of the application failed after a change of " + names, e);
            }
        }
        scope.ifAvailable(RefreshScope::refreshAll);
    }

    /** Returns whether the bean accepts its values. */
    private static boolean rebind(ConfigurationPropertiesRebinder beans, String bean) {
        try {
            beans.rebind(bean);
            return true;
        } catch (RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "bean '" + bean + "' keeps its old values, because one of the new ones is invalid",
                    e);
            return false;
        }
    }
}
