package io.concord.spring.internal.transaction;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;

/**
 * Recognizes the application's callbacks that run after a commit or rollback. Such a callback can tell another instance of the outcome. They
 * must follow the wait for the evictions. Loaded only if spring-tx is present.
 */
public final class ApplicationCallbacks {
    /** The callbacks in these packages only release connections and sessions. The callbacks of JMS, AMQP and Kafka look alike, but they send messages. */
    private static final List<String> DATABASE_PACKAGES =
            List.of("org.springframework.jdbc.", "org.springframework.orm.", "org.mybatis.spring.");

    private static final Set<String> AFTER_END = Set.of("afterCommit", "afterCompletion", "afterRollback");

    private static final ClassValue<Boolean> MAY_SEND = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return !Own.class.isAssignableFrom(type.getNestHost())
                    && DATABASE_PACKAGES.stream().noneMatch(type.getName()::startsWith)
                    && runsAfterEnd(type);
        }
    };

    /** Marks the adapter's callbacks, and the classes nested in them. */
    public interface Own {}

    private ApplicationCallbacks() {}

    /** @param callbacks synchronizations of a transaction, or listeners of its manager */
    static boolean anyIn(Iterable<?> callbacks) {
        for (var callback : callbacks) {
            if (MAY_SEND.get(callback.getClass())) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if the methods are unknown, as in a native image. */
    private static boolean runsAfterEnd(Class<?> type) {
        try {
            var methods = Stream.of(type.getMethods())
                    .filter(method -> AFTER_END.contains(method.getName()))
                    .toList();
            return methods.isEmpty()
                    || methods.stream()
                            .anyMatch(method -> method.getDeclaringClass() != TransactionSynchronization.class
                                    && method.getDeclaringClass() != TransactionExecutionListener.class);
        } catch (LinkageError e) {
            return true;
        }
    }
}
