package io.concord.contract.shared;

import io.concord.contract.Containers;
import jakarta.enterprise.inject.se.SeContainer;
import javax.cache.CacheManager;
import org.junit.jupiter.api.Tag;

/** The contract for the annotations of JSR-107 on OpenWebBeans. */
@Tag("wide")
class SharedOpenWebBeansTest extends SharedCdiTest {
    @Override
    SeContainer container(CacheManager manager) {
        return Containers.startOpenWebBeans(manager, Carts.class);
    }
}
