package io.concord.client.config;

/** Signals that neither the cluster nor a saved copy has the configuration that an application needs for its start. */
public final class ConfigUnavailableException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    ConfigUnavailableException(String message, Throwable cause) {
        super(message, cause);
    }
}
