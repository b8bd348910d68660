package io.concord.core.doctor;

import io.concord.core.model.Escaped;
import io.concord.core.protocol.client.ClientInstance;
import io.concord.core.state.KeyspaceView;
import io.concord.core.state.Loans;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the use of coherent near caches, and the clients that have delayed writers. */
final class LoanChecks {

    private static final int NAMED_MAX = 3;

    private LoanChecks() {}

    static Stream<Finding> of(KeyspaceView view, long localHits) {
        var loans = view.loans();
        var use = Finding.ok(
                Check.NAMESPACE,
                Subject.CLUSTER,
                Measure.words("lends entries to "
                        + clients(loans.holders().stream()
                                .map(Loans.Holder::client)
                                .toList()) + ", with " + localHits + " local hits and " + loans.recallCount()
                        + " recalls"));
        var byClient = recentDelays(view).stream()
                .collect(Collectors.groupingBy(Loans.Delay::client, TreeMap::new, Collectors.toList()));
        return Stream.concat(
                loans.holderCount() > 0 ? Stream.of(use) : Stream.empty(),
                byClient.values().stream().map(LoanChecks::late));
    }

    /** Counts the clients, and names the first three. */
    static String clients(List<String> names) {
        return names.size()
                + (names.size() == 1 ? " client" : " clients")
                + names.stream()
                        .sorted()
                        .limit(NAMED_MAX)
                        .map(name -> "'" + Escaped.text(ClientInstance.nameOf(name)) + "'")
                        .collect(Collectors.joining(", ", names.size() > NAMED_MAX ? ", such as " : ": ", ""));
    }

    private static List<Loans.Delay> recentDelays(KeyspaceView view) {
        return view.loans().delaysSince(view.timeMillis() - StoreFacts.RECENT_MINUTES * 60_000L);
    }

    private static Finding late(List<Loans.Delay> delays) {
        var last = delays.get(delays.size() - 1);
        return Finding.warning(
                Check.NAMESPACE,
                Subject.CLUSTER,
                Measure.words("waited " + last.millis() + " ms for the near cache of the client '"
                        + Escaped.text(ClientInstance.nameOf(last.client())) + "' of '" + last.author()
                        + "'; delays in the last "
                        + StoreFacts.RECENT_MINUTES + " minutes: " + delays.size()),
                "a killed client causes one delay. If there are more, check its pauses and its network, or set its"
                        + " near cache to 'validated'");
    }
}
