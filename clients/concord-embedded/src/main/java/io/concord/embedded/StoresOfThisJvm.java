package io.concord.embedded;

import io.concord.spi.EmbeddedLink;
import io.concord.spi.EmbeddedStores;
import java.net.URI;
import java.util.Optional;

/** Gives the client the stores behind {@code concord:mem:} and {@code concord:file:}. Public only for {@link java.util.ServiceLoader}. */
public final class StoresOfThisJvm implements EmbeddedStores {
    @Override
    public EmbeddedLink link(String address) {
        return Store.link(StoreAddress.parse(address), null);
    }

    @Override
    public Optional<EmbeddedLink> linkAt(URI endpoint) {
        return Store.guestAt(endpoint);
    }

    @Override
    public Optional<String> addressOfTest() {
        return TestScope.nearest().map(TestScope::storeOrNew).map(EmbeddedConcord::address);
    }
}
