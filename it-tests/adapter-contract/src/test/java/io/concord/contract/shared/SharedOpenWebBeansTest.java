package io.concord.contract.shared;

import io.concord.contract.Binding;
import io.concord.contract.Instance;
import javax.cache.CacheManager;
import org.junit.jupiter.api.Tag;

/** The contract for the annotations of JSR-107 on OpenWebBeans. */
@Tag("wide")
class SharedOpenWebBeansTest extends MethodContract {
    @Override
    Instance open(CacheManager manager) {
        return Binding.OPEN_WEB_BEANS.open(manager, source);
    }
}
