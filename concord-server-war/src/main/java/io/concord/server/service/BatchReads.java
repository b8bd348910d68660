package io.concord.server.service;

import io.concord.core.model.Author;
import io.concord.core.model.Entry;
import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.Limits;
import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Outcome;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchOutcome;
import io.concord.core.state.KeyspaceView;
import io.concord.server.service.cache.CacheUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Answers the reads of a batch from one view. Throws {@link RequestFailure} if the namespace does not exist. */
record BatchReads(KeyspaceView view, CacheUse use, Author caller) implements BatchOperation.ReadHandler<Outcome> {
    @Override
    public Outcome get(BatchOperation.Get get) {
        return new DataOutcome.Found(view.revision(), read(get.at()));
    }

    @Override
    public Outcome getIfChanged(BatchOperation.GetIfChanged get) {
        var entry = read(get.at());
        boolean known =
                entry.filter(found -> found.revision() == get.knownRevision()).isPresent();
        return known ? new BatchOutcome.Unchanged(view.revision()) : new DataOutcome.Found(view.revision(), entry);
    }

    /** Counts no miss: {@link BatchService} does so for the client that loads. */
    @Override
    public Outcome claim(BatchOperation.Claim claim) {
        require(claim.at().namespace());
        return new DataOutcome.Found(view.revision(), view.get(claim.at()).flatMap(found -> read(claim.at())));
    }

    @Override
    public Outcome awaitRecalls(BatchOperation.AwaitRecalls await) {
        return new BatchOutcome.Recalled(view.revision(), CachePolls.owed(view, caller, await));
    }

    @Override
    public Outcome changes(BatchOperation.Changes changes) {
        return view.subscriptions().changes(changes, caller);
    }

    @Override
    public Outcome toLeader(BatchOperation.ToLeader request) {
        throw RequestFailure.invalid("a request for notices must be the only operation of its batch");
    }

    @Override
    public Outcome contains(BatchOperation.Contains contains) {
        require(contains.at().namespace());
        return new BatchOutcome.Contained(
                view.revision(), view.get(contains.at()).isPresent());
    }

    @Override
    public Outcome scan(BatchOperation.Scan scan) {
        require(scan.namespace());
        return scan.keysOnly()
                ? page(scan, Entry::key, entry -> 0, BatchOutcome.KeyPage::new)
                : page(scan, Function.identity(), entry -> entry.value().size(), DataOutcome.Listed::new);
    }

    private <T> Outcome page(
            BatchOperation.Scan scan,
            Function<Entry, T> element,
            Function<Entry, Integer> bytesOf,
            PageMaker<T> maker) {
        var range = view.range(scan.namespace(), scan.keys());
        Key after = scan.after();
        var entries = (after == null ? range : range.after(after)).iterator();
        var page = new ArrayList<T>();
        long bytes = 0;
        while (entries.hasNext() && page.size() < scan.limit() && bytes < Limits.RANGE_BYTES_MAX) {
            var entry = entries.next();
            page.add(element.apply(entry));
            bytes += entry.key().text().length() + bytesOf.apply(entry);
        }
        return maker.make(view.revision(), page, entries.hasNext());
    }

    private Optional<Entry> read(EntryName at) {
        require(at.namespace());
        var entry = view.get(at);
        use.read(at, entry.isPresent());
        return entry;
    }

    private void require(Namespace namespace) {
        if (view.namespace(namespace).isEmpty()) {
            throw new RequestFailure(ErrorCode.NAMESPACE_NOT_FOUND, "there is no namespace '" + namespace + "'");
        }
    }

    private interface PageMaker<T> {
        Outcome make(long revision, List<T> elements, boolean more);
    }
}
