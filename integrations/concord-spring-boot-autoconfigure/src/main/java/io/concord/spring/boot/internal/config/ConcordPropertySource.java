package io.concord.spring.boot.internal.config;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.core.env.EnumerablePropertySource;

/** Shows the application one source of the present {@link ConfigState}. */
final class ConcordPropertySource extends EnumerablePropertySource<ImportedConfigs> implements OriginLookup<String> {
    ConcordPropertySource(String name, ImportedConfigs configs) {
        super(name, configs);
    }

    @Override
    public String[] getPropertyNames() {
        return getSource().source(getName()).getPropertyNames();
    }

    @Override
    public @Nullable Object getProperty(String name) {
        // First, so that a commit either sees the read or is seen by it.
        getSource().noteRead(name);
        return getSource().source(getName()).getProperty(name);
    }

    @Override
    public boolean containsProperty(String name) {
        return getProperty(name) != null;
    }

    @Override
    public @Nullable Origin getOrigin(String name) {
        return OriginLookup.getOrigin(getSource().source(getName()), name);
    }
}
