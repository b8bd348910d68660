package io.concord.contract.shared;

import io.concord.contract.Binding;
import io.concord.contract.Instance;
import javax.cache.CacheManager;

/** The contract for the cache interfaces of Quarkus. */
class SharedQuarkusTest extends MethodContract {
    @Override
    Instance open(CacheManager manager) {
        return Binding.QUARKUS.open(manager, source);
    }
}
