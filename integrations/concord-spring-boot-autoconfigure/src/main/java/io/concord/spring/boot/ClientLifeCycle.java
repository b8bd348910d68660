package io.concord.spring.boot;

import io.concord.spi.Suspension;
import java.util.stream.Stream;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/** Suspends the connections of the application's beans while its context is stopped. */
// Justification: the adapter's ManagerBeans does the same, but the modules for sessions and discovery come without the
// adapter.
class ClientLifeCycle extends Suspension implements SmartLifecycle, ApplicationListener<ContextClosedEvent>, Ordered {
    private final ConfigurableApplicationContext context;

    ClientLifeCycle(ConfigurableApplicationContext context) {
        this.context = context;
    }

    @Override
    protected Stream<?> beforeStop() {
        var beans = (DefaultListableBeanFactory) context.getBeanFactory();
        // A failed start stops the context without an event. Spring destroys the newest bean first.
        beans.registerDisposableBean(ClientLifeCycle.class.getName(), this::beginShutdown);
        return Stream.of(beans.getSingletonNames()).map(beans::getSingleton);
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        if (context.equals(event.getApplicationContext())) {
            beginShutdown();
        }
    }

    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }

    /** A paused test context keeps its locks and registrations. */
    @Override
    public boolean isPauseable() {
        return false;
    }
}
