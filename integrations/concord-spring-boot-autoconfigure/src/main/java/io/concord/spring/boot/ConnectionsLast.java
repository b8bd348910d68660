package io.concord.spring.boot;

import io.concord.spi.ShutdownOrder;
import io.concord.spi.Suspendable;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.PriorityOrdered;

/** Applies the {@link ShutdownOrder} to each bean with a connection, such as the Java client or a provider of flags. */
final class ConnectionsLast implements DestructionAwareBeanPostProcessor, PriorityOrdered {
    private final ConfigurableApplicationContext context;

    ConnectionsLast(ConfigurableApplicationContext context) {
        this.context = context;
    }

    /** Without a priority, Spring would look for advisors of this bean, and so create the application's configuration too early. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public boolean requiresDestruction(Object bean) {
        return bean instanceof Suspendable;
    }

    @Override
    public void postProcessBeforeDestruction(Object bean, String name) {
        if (context.isClosed() && context.getBeanFactory() instanceof DefaultListableBeanFactory beans) {
            var names = Stream.of(beans.getSingletonNames())
                    .filter(beans::containsBeanDefinition)
                    .toList();
            new ShutdownOrder(names, beans::getSingleton, beans::getDependenciesForBean, beans::destroySingleton)
                    .destroyOthers(name);
        }
    }
}
