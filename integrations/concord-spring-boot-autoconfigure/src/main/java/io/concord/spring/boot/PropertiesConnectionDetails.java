package io.concord.spring.boot;

import org.jspecify.annotations.Nullable;

/** Connection details from the properties {@code concord.client.*}. If they are not set, the client reads the environment. */
record PropertiesConnectionDetails(ConcordClientProperties properties) implements ConcordConnectionDetails {
    @Override
    public @Nullable String getEndpoints() {
        return properties.endpoints();
    }

    @Override
    public @Nullable String getTruststore() {
        return properties.tls().truststore();
    }

    @Override
    public @Nullable String getTruststorePassword() {
        return properties.tls().truststorePassword();
    }
}
