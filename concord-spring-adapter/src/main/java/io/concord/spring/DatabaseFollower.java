package io.concord.spring;

import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which tables a load reads, and tells when its result is outdated. The module {@code concord-jdbc} implements it; it is not
 * meant for applications. Thread-safe.
 */
public interface DatabaseFollower {
    /**
     * Begins to record what this thread reads. Loads can nest, and the outer one then reads what the inner one does.
     *
     * @param oldestData the {@link System#nanoTime} at which the thread's transaction or session began, if it has one
     */
    Load beginLoad(OptionalLong oldestData);

    /** A running load. Only its thread may use it. */
    interface Load {
        /** Keeps the result from being cached. The reason completes "it is not cached, because". */
        void doubt(String reason);

        /** Ends the load. The result is null if the load has failed or has none. */
        Basis end(@Nullable Object result);
    }

    /** The tables from which a result was loaded, as they were then. */
    interface Basis {
        Set<String> tables();

        /** Returns why the result must never be used again; null if it may. */
        @Nullable Refusal outdated();

        /** Returns why a call on this thread must not use the result. Otherwise the thread's load depends on these tables, too. */
        @Nullable Refusal use();
    }

    /**
     * The reason why a cached result must not be used, so that the read is a miss.
     *
     * @param isFinal whether no later call may use the value either
     * @param table the one that has changed; empty for another reason
     * @param problem what a person should know, as for {@link Load#doubt}; empty if all is well
     */
    record Refusal(boolean isFinal, String table, String problem) {}
}
