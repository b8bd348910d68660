package io.concord.settings;

import io.concord.core.protocol.client.InstanceReport;

/**
 * The value of a setting.
 *
 * @param origin the key that has the value, {@link #APPLICATION} or {@link #DEFAULT}
 */
public record SettingValue<T>(T value, String origin) {
    /** The origin of a value from the application's code, or from another provider's configuration. */
    public static final String APPLICATION = InstanceReport.Setting.APPLICATION;

    public static final String DEFAULT = InstanceReport.Setting.DEFAULT;

    /** Returns whether this value is meant for more caches than the other one. Code counts like a pattern, because it can mean either. */
    public boolean isBroaderThan(SettingValue<?> other) {
        return breadth() > other.breadth();
    }

    private int breadth() {
        if (origin.contains("*") || origin.equals(APPLICATION)) {
            return 1;
        }
        return origin.contains(".caches.") ? 0 : 2;
    }

    /** Returns a value that follows from this one. */
    public <U> SettingValue<U> implying(U other) {
        return new SettingValue<>(other, origin);
    }
}
