package io.concord.it.spring;

import io.concord.it.Host;
import io.concord.it.OnEmbeddedHost;
import io.concord.shedlock.LockProviderContract;
import io.concord.spring.integration.LockRegistryContract;
import io.concord.spring.session.SessionContract;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Runs the contract tests for Spring Session, Spring Integration and ShedLock on the embedded server. */
@Tag("long")
@OnEmbeddedHost
class SpringContractsIT {
    @Nested
    class Sessions extends SessionContract {
        Sessions(Host host) {
            super(Connection.to(host).connect(), Connection.to(host).connect());
        }
    }

    @Nested
    class LockRegistry extends LockRegistryContract {
        LockRegistry(Host host) {
            super(Connection.to(host).connect(), Connection.to(host).connect());
        }
    }

    @Nested
    class ShedLock extends LockProviderContract {
        ShedLock(Host host) {
            super(Connection.to(host).connect(), Connection.to(host).connect());
        }
    }
}
