package io.concord.jcache.hibernate;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.hibernate.boot.Metadata;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.jspecify.annotations.Nullable;

/** Tells which entries a write changes, from the mapping of one session factory. Thread-safe. */
final class Mapping {
    final MappedSql sql;
    final Tenants tenants;

    private final SessionFactoryImplementor sessions;
    private final Map<RowWrite.Kind, SideEffects> sideEffects = new ConcurrentHashMap<>();
    private volatile @Nullable Tables tables;

    Mapping(Metadata metadata, SessionFactoryImplementor sessions) {
        this.sql = new MappedSql(metadata);
        this.tenants = new Tenants(metadata, sessions);
        this.sessions = sessions;
    }

    /** Needs Hibernate's persisters, which exist only after the regions. */
    Tables tables() {
        var known = tables;
        if (known == null) {
            known = new Tables(sessions, sql);
            tables = known;
        }
        return known;
    }

    SideEffects sideEffectsOf(RowWrite.Kind write) {
        return sideEffects.computeIfAbsent(write, kind -> new SideEffects(tables(), kind));
    }
}
