package io.concord.contract;

import javax.cache.CacheManager;

/** The contract for the annotations of JSR-107 on Weld. */
class CdiTest extends RefreshContract {
    @Override
    CacheUnderTest open(CacheManager manager) {
        return Binding.CDI.open(manager, table);
    }
}
