package io.concord.core.doctor;

import io.concord.core.state.KeyspaceView;
import io.concord.core.state.Subscriber;
import java.util.List;
import java.util.stream.Stream;

/**
 * The facts about the stored data, which one member reports for all.
 *
 * @param evictableBytes memory of the entries that the store may drop
 * @param namespaces the findings of {@link Check#NAMESPACE}
 */
public record StoreFacts(long evictableBytes, List<Finding> namespaces) {
    /** Also stands for a member of a release that reports no such facts. */
    public static final StoreFacts NONE = new StoreFacts(0, List.of());

    /** For how long a client is reported after it has delayed a writer. */
    public static final int RECENT_MINUTES = 10;

    public StoreFacts {
        namespaces = List.copyOf(namespaces);
    }

    /** Checks the namespaces and loans of a view, and reports the subscribers that have recently delayed a writer. */
    public static StoreFacts of(KeyspaceView view, long localHits, List<Subscriber> delays) {
        return new StoreFacts(
                view.evictableBytes(),
                Stream.of(
                                NamespaceChecks.of(view).stream(),
                                LoanChecks.of(view, localHits),
                                SubscriberChecks.of(view, delays))
                        .flatMap(findings -> findings)
                        .toList());
    }
}
