package io.concord.spring.boot.internal.config;

/** Signals entries that cannot be read. The message has no value, and there is no cause, because parsers quote their input. */
public final class InvalidConfigException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    InvalidConfigException(String message) {
        super(message);
    }
}
