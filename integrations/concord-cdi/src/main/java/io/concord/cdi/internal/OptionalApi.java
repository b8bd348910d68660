package io.concord.cdi.internal;

/** The specifications that this module uses only if the server has them. */
enum OptionalApi {
    CONFIG("org.eclipse.microprofile.config.ConfigProvider"),
    HEALTH("org.eclipse.microprofile.health.HealthCheck"),
    METRICS("org.eclipse.microprofile.metrics.MetricRegistry"),
    PERSISTENCE("jakarta.persistence.spi.PersistenceProviderResolverHolder"),
    TRANSACTIONS("jakarta.transaction.TransactionSynchronizationRegistry");

    private final String type;

    OptionalApi(String type) {
        this.type = type;
    }

    boolean isPresent() {
        try {
            Class.forName(type, false, OptionalApi.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
