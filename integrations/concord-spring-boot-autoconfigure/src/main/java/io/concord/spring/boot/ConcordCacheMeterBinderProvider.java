package io.concord.spring.boot;

import io.concord.spring.ConcordSpringCache;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.boot.cache.metrics.CacheMeterBinderProvider;

/** Provides the Micrometer meters of a Concord cache. */
public class ConcordCacheMeterBinderProvider implements CacheMeterBinderProvider<ConcordSpringCache> {
    @Override
    public MeterBinder getMeterBinder(ConcordSpringCache cache, Iterable<Tag> tags) {
        return new ConcordCacheMeters(cache, tags);
    }
}
