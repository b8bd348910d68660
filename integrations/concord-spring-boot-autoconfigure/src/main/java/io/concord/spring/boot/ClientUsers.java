package io.concord.spring.boot;

import java.util.Map;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Finds the beans that need the cluster and are no caches. Their types are known by name, because the application may lack them. */
final class ClientUsers {
    /** The interface that a bean of locks usually declares, with Concord's class for it. The bean may wrap that class. */
    private static final Map<String, String> LOCKS = Map.of(
            "net.javacrumbs.shedlock.core.LockProvider",
            "io.concord.shedlock.ConcordLockProvider",
            "org.springframework.integration.support.locks.LockRegistry",
            "io.concord.spring.integration.ConcordLockRegistry");

    private ClientUsers() {}

    static boolean hasSessions(ConfigurableListableBeanFactory beans) {
        return Stream.of("ConcordSessionRepository", "ConcordReactiveSessionRepository")
                .anyMatch(type -> has(beans, "io.concord.spring.session." + type));
    }

    static boolean hasLocks(ConfigurableListableBeanFactory beans) {
        return has(beans, "io.concord.spring.integration.ConcordLeaderInitiator")
                || LOCKS.entrySet().stream()
                        .anyMatch(locks -> ClassUtils.isPresent(locks.getValue(), beans.getBeanClassLoader())
                                && has(beans, locks.getKey()));
    }

    private static boolean has(ConfigurableListableBeanFactory beans, String type) {
        var loader = beans.getBeanClassLoader();
        return ClassUtils.isPresent(type, loader)
                && beans.getBeanNamesForType(ClassUtils.resolveClassName(type, loader), false, false).length > 0;
    }
}
