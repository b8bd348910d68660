package io.concord.caffeine;

import io.concord.cache.adapter.DirectCache;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.inject.Singleton;

/** Adds a {@link ConcordCaffeine} to an application with {@code concord-cdi}, unless it has its own. Only the container uses this class. */
public class ConcordCaffeineExtension implements Extension {
    private volatile boolean hasSource;
    private volatile boolean hasOwnBean;

    void noteBean(@Observes ProcessBean<?> found) {
        var bean = found.getBean();
        if (bean.getTypes().contains(DirectCache.Source.class)) {
            hasSource = true;
        }
        if (bean.getTypes().contains(ConcordCaffeine.class)
                && bean.getQualifiers().contains(Default.Literal.INSTANCE)) {
            hasOwnBean = true;
        }
    }

    void addBean(@Observes AfterBeanDiscovery discovery) {
        if (hasSource && !hasOwnBean) {
            discovery
                    .addBean()
                    .beanClass(ConcordCaffeine.class)
                    .addType(ConcordCaffeine.class)
                    .scope(Singleton.class)
                    .produceWith(beans -> new ConcordCaffeine(
                            beans.select(DirectCache.Source.class).get()));
        }
    }
}
