package io.concord.core.doctor;

import io.concord.core.model.Escaped;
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
        int count = view.subscriptions().all().size();
        var use = Finding.ok(
                Check.NAMESPACE,
                Subject.CLUSTER,
                Measure.words(
                        "sends invalidations to the local caches of " + count + (count == 1 ? " client" : " clients")));
        var byClient =
                delays.stream().collect(Collectors.groupingBy(Subscriber::client, TreeMap::new, Collectors.toList()));
        return Stream.concat(
                count > 0 ? Stream.of(use) : Stream.empty(),
                byClient.values().stream().map(SubscriberChecks::late));
    }

    private static Finding late(List<Subscriber> delays) {
        var subscriber = delays.get(0);
        return Finding.warning(
                Check.NAMESPACE,
                Subject.CLUSTER,
                Measure.words("waited for the local caches of the client '" + Escaped.text(subscriber.client())
                        + "' of '" + subscriber.author() + "'; delays in the last " + StoreFacts.RECENT_MINUTES
                        + " minutes: " + delays.size()),
                "a killed client causes one delay. If there are more, check its pauses and its network");
    }
}
