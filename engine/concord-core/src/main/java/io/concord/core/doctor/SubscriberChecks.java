package io.concord.core.doctor;

import io.concord.core.model.Escaped;
import io.concord.core.protocol.client.ClientInstance;
import io.concord.core.state.KeyspaceView;
import io.concord.core.state.Subscriber;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the use of local caches, and the clients that have delayed evictions. */
final class SubscriberChecks {
    private SubscriberChecks() {}

    static Stream<Finding> of(KeyspaceView view, List<Subscriber> delays) {
        var names = view.subscriptions().all().stream().map(Subscriber::client).toList();
        var use = Finding.ok(
                Check.NAMESPACE,
                Subject.CLUSTER,
                Measure.words("sends invalidations to the local caches of " + LoanChecks.clients(names)));
        var byClient =
                delays.stream().collect(Collectors.groupingBy(Subscriber::client, TreeMap::new, Collectors.toList()));
        return Stream.concat(
                names.isEmpty() ? Stream.empty() : Stream.of(use),
                byClient.values().stream().map(SubscriberChecks::late));
    }

    private static Finding late(List<Subscriber> delays) {
        var subscriber = delays.get(0);
        return Finding.warning(
                Check.NAMESPACE,
                Subject.CLUSTER,
                Measure.words("waited for the local caches of the client '"
                        + Escaped.text(ClientInstance.nameOf(subscriber.client()))
                        + "' of '" + subscriber.author() + "'; delays in the last " + StoreFacts.RECENT_MINUTES
                        + " minutes: " + delays.size()),
                "a killed client causes one delay. If there are more, check its pauses and its network");
    }
}
