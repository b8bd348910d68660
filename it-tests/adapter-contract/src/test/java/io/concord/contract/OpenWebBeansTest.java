package io.concord.contract;

import jakarta.enterprise.inject.se.SeContainer;
import javax.cache.CacheManager;
import org.junit.jupiter.api.Tag;

/** The contract for the annotations of JSR-107 on OpenWebBeans. */
@Tag("wide")
class OpenWebBeansTest extends CdiTest {
    @Override
    SeContainer container(CacheManager manager) {
        return Containers.startOpenWebBeans(manager, Prices.class);
    }
}
