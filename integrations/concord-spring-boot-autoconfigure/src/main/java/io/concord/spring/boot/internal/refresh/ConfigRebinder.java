package io.concord.spring.boot.internal.refresh;

import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration.RefreshProperties;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.properties.ConfigurationPropertiesBeans;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;

/**
 * Takes the place of Spring Cloud's rebinder, which binds all beans again after each change, one setter after the other. This one
 * passes the beans of {@link ConfigBeans} on to that class, and leaves the choice of beans after a commit to {@link ConfigRefresh}.
 */
public final class ConfigRebinder extends ConfigurationPropertiesRebinder {
    private final ConfigBeans own;

    public ConfigRebinder(ConfigBeans own, ConfigurationPropertiesBeans beans) {
        super(beans);
        this.own = own;
    }

    /** Works only with the versions of Spring Cloud whose rebinder has settings. */
    public ConfigRebinder(ConfigBeans own, ConfigurationPropertiesBeans beans, RefreshProperties settings) {
        super(beans, settings);
        this.own = own;
    }

    @Override
    public void onApplicationEvent(EnvironmentChangeEvent event) {
        if (!(event instanceof ConfigRefresh.Commit)) {
            super.onApplicationEvent(event);
        }
    }

    @Override
    public boolean rebind(String bean) {
        try {
            boolean isBound = own.replace(bean) || super.rebind(bean);
            getErrors().remove(bean);
            return isBound;
        } catch (RuntimeException e) {
            getErrors().put(bean, e);
            throw e;
        }
    }
}
