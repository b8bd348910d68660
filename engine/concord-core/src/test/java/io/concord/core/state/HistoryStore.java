package io.concord.core.state;

import io.concord.core.Samples;
import io.concord.core.command.Administration;
import io.concord.core.command.Command;
import io.concord.core.command.Edit;
import io.concord.core.command.LeasePermissions;
import io.concord.core.command.Origin;
import io.concord.core.format.FormatLevel;
import io.concord.core.history.HistoryPolicy;
import io.concord.core.history.Scope;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.RequestId;
import io.concord.core.model.Tags;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.Operation;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Reply;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** A store that keeps history. Each command is one second after the previous one by the clock, and 1 ms in the cluster's time. */
final class HistoryStore {
    private final Keyspace keyspace;

    HistoryStore(Keyspace keyspace) {
        this.keyspace = keyspace;
        keyspace.reach(FormatLevel.HISTORY);
    }

    HistoryStore() {
        this(new Keyspace());
    }

    static HistoryStore at(int level) {
        var keyspace = new Keyspace();
        keyspace.reach(level);
        return new HistoryStore(keyspace);
    }

    KeyspaceView view() {
        return keyspace.view();
    }

    HistoryView historyView() {
        return view().historyView();
    }

    Outcome apply(Operation operation) {
        return reply(operation).outcome();
    }

    Reply reply(Operation operation) {
        long count = view().clockMillis() / 1_000 + 1;
        var origin = new Origin(
                Samples.ALICE,
                Optional.empty(),
                new RequestId("r" + count),
                count * 1_000,
                count,
                LeasePermissions.OWN,
                view().rules().revision(),
                count % 2 == 0 ? "ticket " + count : "",
                "");
        return keyspace.apply(count, new Command.Write(origin, Command.Write.NO_DEADLINE, operation))
                .reply();
    }

    void put(String key, String value) {
        put(key, value, Expiry.never());
    }

    void put(String key, String value, Expiry expiry) {
        apply(new DataOperation.Put(Samples.at(key), Samples.text(value), Precondition.none(), expiry, false));
    }

    /** Imports so many entries below a prefix, all with one value. */
    Outcome importing(String prefix, int count, Value value) {
        List<Edit.Item> items = IntStream.range(0, count)
                .mapToObj(i -> new Edit.Item(new Key(prefix + i), value, Tags.NONE, Expiry.never()))
                .toList();
        return apply(new Edit.Import(Namespace.DEFAULT, items, Optional.empty()));
    }

    Outcome policy(String prefix, int versions, long ageMillis) {
        return apply(new Administration.PutHistoryPolicy(new HistoryPolicy(prefix(prefix), versions, ageMillis)));
    }

    /** Switches the history of a prefix off, writes one entry there, and deletes that policy. */
    void leaveGap(String prefix) {
        policy(prefix, 0, 0);
        put(prefix + "a", "1");
        apply(new Administration.DeleteHistoryPolicy(prefix(prefix)));
    }

    void tick(long timeMillis, long historyBytesMax) {
        keyspace.apply(timeMillis, new Command.Tick(0, OptionalLong.of(historyBytesMax)));
    }

    static Scope prefix(String prefix) {
        return Scope.prefix(Namespace.DEFAULT, prefix);
    }
}
