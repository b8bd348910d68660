package io.concord.client.internal.entries;

import io.concord.client.Child;
import io.concord.client.Codec;
import io.concord.client.Edit;
import io.concord.client.Entries;
import io.concord.client.Entry;
import io.concord.client.History;
import io.concord.client.internal.call.JsonWriter;
import io.concord.client.internal.call.Pages;
import io.concord.client.internal.call.WriteHeaders;
import io.concord.client.internal.history.StoredEdit;
import io.concord.client.internal.history.StoredHistory;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Limits;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The methods that are the same for entries with and without {@link WriteHeaders}: lists, transactions, history and edits. */
public interface BaseEntries<V> extends Entries<V> {
    /** Returns these entries without headers. */
    StoredEntries<V> stored();

    WriteHeaders headers();

    @Override
    default <T> Entries<T> as(Codec<T> codec) {
        return new StoredEntries<>(stored().calls(), stored().namespace(), codec).with(headers());
    }

    @Override
    default Entries<V> guardedBy(String fence) {
        return stored().with(headers().withFence(fence));
    }

    @Override
    default Entries<V> withReason(String reason) {
        return stored().with(headers().withReason(reason));
    }

    @Override
    default Pages<Entry<V>> list(String prefix) {
        return new Lists<>(stored(), prefix).entries();
    }

    @Override
    default CompletableFuture<List<Entry<V>>> listAsync(String prefix) {
        return list(prefix).all();
    }

    @Override
    default CompletableFuture<Long> countAsync(String prefix) {
        return new Lists<>(stored(), prefix).count();
    }

    @Override
    default Pages<Child<V>> browse(String prefix, String separator) {
        return new Lists<>(stored(), prefix).children(separator);
    }

    @Override
    default CompletableFuture<List<Child<V>>> browseAsync(String prefix, String separator) {
        return browse(prefix, separator).all();
    }

    @Override
    default Pages<Entry<V>> search(String prefix, String text) {
        return new Lists<>(stored(), prefix).matches(text);
    }

    @Override
    default CompletableFuture<List<Entry<V>>> searchAsync(String prefix, String text) {
        return search(prefix, text).all();
    }

    @Override
    default StoredTransaction transaction() {
        return new StoredTransaction(stored().calls(), stored().namespace(), headers());
    }

    @Override
    default History<V> history() {
        return new StoredHistory<>(stored().calls(), stored().namespace(), stored().codec(), headers());
    }

    @Override
    default Edit<V> prepareImport(Map<String, V> values) {
        return edit(importOf(values));
    }

    @Override
    default Edit<V> prepareImport(Map<String, V> values, String prunedPrefix) {
        return edit(importOf(values)
                .with(QueryParameters.PRUNE, KeyRange.prefix(prunedPrefix).prefix()));
    }

    @Override
    default Edit<V> prepareCopy(String fromPrefix, String toPrefix, boolean overwrite) {
        return copy(Request.post("the copy", Routes.COPY), fromPrefix, toPrefix, overwrite);
    }

    @Override
    default Edit<V> prepareMove(String fromPrefix, String toPrefix, boolean overwrite) {
        return copy(Request.post("the move", Routes.MOVE), fromPrefix, toPrefix, overwrite);
    }

    private Request importOf(Map<String, V> values) {
        var entries = new ArrayList<JsonWriter>();
        long bytes = 0;
        for (var entry : values.entrySet()) {
            var content = StoredEntries.encoded(stored().codec(), entry.getValue());
            bytes += content.size();
            entries.add(new JsonWriter()
                    .with("key", new Key(entry.getKey()).text())
                    .withValue(content.toByteArray())
                    .with("contentType", content.contentType()));
        }
        if (entries.size() > Limits.IMPORT_ENTRIES_MAX || (entries.size() > 1 && bytes > Limits.IMPORT_BYTES_MAX)) {
            throw new IllegalArgumentException("the import has " + entries.size() + " entries with " + bytes
                    + " bytes of values; the limits are " + Limits.IMPORT_ENTRIES_MAX + " entries and "
                    + Limits.IMPORT_BYTES_MAX + " bytes. Import it in parts");
        }
        return Request.post("the import", Routes.IMPORT)
                .json(new JsonWriter().with("entries", entries).toString());
    }

    private Edit<V> copy(Request request, String fromPrefix, String toPrefix, boolean overwrite) {
        return edit(
                request.with(QueryParameters.PREFIX, KeyRange.prefix(fromPrefix).prefix())
                        .with(QueryParameters.TO, KeyRange.prefix(toPrefix).prefix())
                        .with(QueryParameters.OVERWRITE, overwrite));
    }

    private Edit<V> edit(Request request) {
        var whole = headers()
                .addTo(request.with(
                        QueryParameters.NAMESPACE, stored().namespace().name()));
        return new StoredEdit<>(stored().calls(), stored().codec(), whole);
    }
}
