package io.concord.core.state;

import io.concord.core.model.Entry;
import io.concord.core.model.Key;
import java.util.List;
import java.util.Optional;

/**
 * A page of {@link Folders} or of a {@link Search}. Both lists ascend by key.
 *
 * @param covered the number of entries of the range that the page has listed, counted in a folder, or examined
 * @param rest empty on the last page
 */
public record RangePage(List<Entry> entries, List<Folder> folders, long covered, Optional<Rest> rest) {
    public RangePage {
        entries = List.copyOf(entries);
        folders = List.copyOf(folders);
    }

    /**
     * The entries of a range whose keys begin alike.
     *
     * @param prefix ends with the separator
     * @param count the number of entries at any depth
     */
    public record Folder(String prefix, long count) {}

    /**
     * The border between a page and the next one.
     *
     * @param last the greatest key that the page covers
     * @param next the key or folder with which the next page begins. As the start of a range, it also suits later revisions.
     */
    public record Rest(Key last, String next) {}
}
