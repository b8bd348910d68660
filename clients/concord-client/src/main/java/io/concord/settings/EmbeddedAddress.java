package io.concord.settings;

import io.concord.spi.EmbeddedLink;
import io.concord.spi.EmbeddedStores;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** The address of a store in this JVM, such as {@code concord:mem:orders}. */
public record EmbeddedAddress(String text, EmbeddedStores stores) {
    static boolean isOne(String text) {
        return Stream.of(EmbeddedStores.MEMORY, EmbeddedStores.FILE).anyMatch(text::startsWith);
    }

    /** @throws IllegalArgumentException if the jar that runs such stores is missing */
    static EmbeddedAddress of(String text, ClassLoader loader) {
        return new EmbeddedAddress(
                text,
                stores(loader)
                        .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is a store in this JVM, but its"
                                + " server is not on the class path; add the dependency io.concord:concord-embedded")));
    }

    /** Returns the store of the test that runs on this thread; empty if there is none. */
    static Optional<EmbeddedAddress> ofTest(ClassLoader loader) {
        return stores(loader).flatMap(stores -> stores.addressOfTest().map(text -> new EmbeddedAddress(text, stores)));
    }

    /**
     * Links a new client to the store, and starts the store if it does not run.
     *
     * @throws IllegalSettingsException if that is not possible
     */
    public EmbeddedLink link() {
        try {
            return stores.link(text);
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new IllegalSettingsException(List.of(ClientKey.ENDPOINTS.key() + ": " + e.getMessage()), e);
        }
    }

    /** See {@link EmbeddedStores#linkAt}. */
    public static Optional<EmbeddedLink> linkAt(List<URI> endpoints, ClassLoader loader) {
        return endpoints.size() == 1
                ? stores(loader).flatMap(stores -> stores.linkAt(endpoints.get(0)))
                : Optional.empty();
    }

    private static Optional<EmbeddedStores> stores(ClassLoader loader) {
        return Stream.of(loader, EmbeddedAddress.class.getClassLoader())
                .filter(Objects::nonNull)
                .distinct()
                .flatMap(each -> stores(ServiceLoader.load(EmbeddedStores.class, each)).stream())
                .findFirst();
    }

    private static Optional<EmbeddedStores> stores(ServiceLoader<EmbeddedStores> found) {
        try {
            return found.findFirst();
        } catch (ServiceConfigurationError e) {
            // The class loader has another copy of the client, and the implementation belongs to that one.
            return Optional.empty();
        }
    }
}
