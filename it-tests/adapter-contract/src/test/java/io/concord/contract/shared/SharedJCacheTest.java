package io.concord.contract.shared;

import io.concord.contract.Binding;
import io.concord.contract.Instance;
import javax.cache.CacheManager;

/** The contract for JCache with read-through. */
class SharedJCacheTest extends SharedContract {
    @Override
    Instance open(CacheManager manager) {
        return Binding.JCACHE_BY_VALUE.open(manager, source);
    }
}
