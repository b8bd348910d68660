package io.concord.jcache.hibernate;

import java.util.List;
import org.hibernate.boot.registry.StandardServiceInitiator;

/** The services of Hibernate through which a {@link ConcordRegionFactory} sees writes. It is public only for Concord's own adapters. */
public final class ObservingServices {
    private ObservingServices() {}

    public static List<StandardServiceInitiator<?>> initiators() {
        return List.of(WriteObserver.initiator(), StatementObserver.initiator());
    }
}
