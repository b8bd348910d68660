package io.concord.core.doctor;

import java.util.Locale;

/** The effect of a {@link Fault}, from the mildest to the worst. A finding without a fault is only advice. */
public enum Severity {
    /** The cluster lacks its usual safety, so no member may be stopped. */
    DEGRADED,
    /** In addition, the subject cannot serve requests. */
    UNREADY;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
