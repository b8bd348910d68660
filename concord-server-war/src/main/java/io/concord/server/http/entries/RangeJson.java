package io.concord.server.http.entries;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.model.Entry;
import io.concord.core.state.EntryRange;
import io.concord.core.state.Folders;
import io.concord.core.state.RangePage;
import io.concord.core.state.Search;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;

/**
 * Writes one page of a range as JSON.
 *
 * @param revision at which all pages of the range are read
 */
record RangeJson(RangeRequest range, long revision, EntryJson json) {
    /** Total size of the values at which a page ends, even if it has fewer entries than requested. */
    private static final long PAGE_BYTES_MAX = 4L * 1024 * 1024;

    /** @param all the whole range, including the entries of earlier pages */
    JsonObjectBuilder page(EntryRange all) {
        var rest = range.cursor().map(cursor -> all.after(cursor.last())).orElse(all);
        var body = JSON.createObjectBuilder().add("revision", revision).add("count", all.count());
        var selection = range.selection();
        if (selection.folders().isPresent()) {
            addFolders(body, selection.folders().get(), rest);
        } else if (selection.search().isPresent()) {
            addMatches(body, selection.search().get(), rest);
        } else if (selection.countOnly()) {
            addEntries(body, List.of());
        } else {
            addAll(body, rest);
        }
        return body;
    }

    private void addAll(JsonObjectBuilder body, EntryRange rest) {
        var entries = JSON.createArrayBuilder();
        long bytes = 0;
        int size = 0;
        var each = rest.iterator();
        Entry last = null;
        while (each.hasNext() && size < range.limit() && bytes < PAGE_BYTES_MAX) {
            last = each.next();
            entries.add(entry(last));
            bytes += range.keysOnly() ? 0 : last.value().size();
            size++;
        }
        body.add("entries", entries);
        if (last != null && each.hasNext()) {
            body.add("cursor", range.cursorAfter(last.key(), revision).text());
        }
    }

    private void addFolders(JsonObjectBuilder body, Folders level, EntryRange rest) {
        var page = level.page(rest, range.limit(), range.keysOnly() ? Long.MAX_VALUE : PAGE_BYTES_MAX);
        var folders = JSON.createArrayBuilder();
        for (var folder : page.folders()) {
            folders.add(
                    JSON.createObjectBuilder().add("prefix", folder.prefix()).add("count", folder.count()));
        }
        addEntries(body, page.entries());
        body.add("folders", folders);
        addCursor(body, page);
    }

    private void addMatches(JsonObjectBuilder body, Search search, EntryRange rest) {
        boolean countOnly = range.selection().countOnly();
        var page = search.page(rest, countOnly ? Search.ENTRIES_MAX : range.limit());
        addEntries(body, countOnly ? List.of() : page.entries());
        body.add("matches", page.entries().size()).add("examined", page.covered());
        addCursor(body, page);
    }

    private void addEntries(JsonObjectBuilder body, List<Entry> listed) {
        var entries = JSON.createArrayBuilder();
        listed.forEach(each -> entries.add(entry(each)));
        body.add("entries", entries);
    }

    private void addCursor(JsonObjectBuilder body, RangePage page) {
        page.rest()
                .ifPresent(rest -> body.add(
                                "cursor",
                                range.cursorAfter(rest.last(), revision).text())
                        .add("next", rest.next()));
    }

    private JsonObject entry(Entry entry) {
        return range.keysOnly() ? json.withoutValue(entry) : json.whole(entry);
    }
}
