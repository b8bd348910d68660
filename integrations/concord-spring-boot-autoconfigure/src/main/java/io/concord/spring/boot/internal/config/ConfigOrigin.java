package io.concord.spring.boot.internal.config;

import org.springframework.boot.origin.Origin;

/** The entry that defines a property. Boot names it when it cannot bind the value, and in {@code /actuator/env}. */
record ConfigOrigin(String key) implements Origin {
    @Override
    public String toString() {
        return "entry '" + key + "'";
    }
}
