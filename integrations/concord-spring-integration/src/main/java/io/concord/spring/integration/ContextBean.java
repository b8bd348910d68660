package io.concord.spring.integration;

import io.concord.spi.ShutdownOrder;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanNameAware;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ConfigurableApplicationContext;

/** A bean that follows the {@link ShutdownOrder}, also without the starter. Its client then ends last, too. */
abstract class ContextBean implements ApplicationContextAware, BeanNameAware, DisposableBean {
    private volatile @Nullable ConfigurableApplicationContext context;
    private String name = "";

    @Override
    public void setApplicationContext(ApplicationContext given) {
        context = given instanceof ConfigurableApplicationContext configurable ? configurable : null;
    }

    @Override
    public void setBeanName(String given) {
        name = given;
    }

    final boolean isClosing() {
        var own = context;
        return own != null && own.isClosed();
    }

    /** In a closing context, first destroys the other beans, whose tasks may still need this one. */
    @Override
    public void destroy() {
        var own = context;
        if (own != null && own.isClosed() && own.getBeanFactory() instanceof DefaultListableBeanFactory beans) {
            var names = Stream.of(beans.getSingletonNames())
                    .filter(beans::containsBeanDefinition)
                    .toList();
            new ShutdownOrder(names, beans::getSingleton, beans::getDependenciesForBean, beans::destroySingleton)
                    .destroyOthers(name);
        }
    }
}
