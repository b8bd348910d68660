package io.concord.contract.shared;

import io.concord.contract.Binding;
import io.concord.contract.Instance;
import javax.cache.CacheManager;

/** The contract for the annotations of JSR-107 on Weld. */
class SharedCdiTest extends MethodContract {
    @Override
    Instance open(CacheManager manager) {
        return Binding.CDI.open(manager, source);
    }
}
