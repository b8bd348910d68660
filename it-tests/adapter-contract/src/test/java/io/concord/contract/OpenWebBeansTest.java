package io.concord.contract;

import javax.cache.CacheManager;
import org.junit.jupiter.api.Tag;

/** The contract for the annotations of JSR-107 on OpenWebBeans. */
@Tag("wide")
class OpenWebBeansTest extends RefreshContract {
    @Override
    CacheUnderTest open(CacheManager manager) {
        return Binding.OPEN_WEB_BEANS.open(manager, table);
    }
}
