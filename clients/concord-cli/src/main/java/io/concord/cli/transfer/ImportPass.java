package io.concord.cli.transfer;

import io.concord.cli.transfer.FileEntry.Life;
import io.concord.core.model.Namespace;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** One reading of a source, which cuts the selected entries into parts. It holds one part at a time. */
final class ImportPass {
    private final Selection selection;
    private final Consumer<Part> fullParts;
    private final Consumer<String> keys;
    private Consumer<String> warnings = text -> {};
    private Part part = new Part();
    private int parts = 1;
    private long entries;
    private long outside;
    private long leased;
    private long expired;
    private String namespace = "";
    private String firstOutside = "";

    /**
     * Prepares a pass.
     *
     * @param fullParts receives each part but the last
     * @param keys receives each key that the import writes
     */
    ImportPass(Selection selection, Consumer<Part> fullParts, Consumer<String> keys) {
        this.selection = selection;
        this.fullParts = fullParts;
        this.keys = keys;
    }

    /** @throws FileMistake also if no entry is selected */
    void read(EntrySource source, Consumer<String> notes, LongConsumer progress) {
        warnings = notes;
        source.read(this::take, notes, progress);
        if (entries == 0 && outside > 0 && leased + expired == 0) {
            throw new FileMistake(
                    0,
                    "no key begins with " + FileMistake.quoted(selection.prefix()) + "; the first is "
                            + FileMistake.quoted(firstOutside)
                            + ". In this format --prefix selects keys, and --to replaces that prefix");
        }
        note(outside, "the key does not begin with " + FileMistake.quoted(selection.prefix()));
        note(leased, "bound to a lease. --lease-ttl imports such entries");
        note(expired, "expired");
        if (entries == 0) {
            throw new FileMistake(0, "there are no entries to import");
        }
    }

    private void note(long count, String reason) {
        if (count > 0) {
            warnings.accept(count + (count == 1 ? " entry is" : " entries are") + " left out: " + reason);
        }
    }

    private void take(FileEntry entry) {
        var life = entry.life();
        if (!entry.key().startsWith(selection.prefix())) {
            firstOutside = outside++ == 0 ? entry.key() : firstOutside;
        } else if (life.kind() == Life.Kind.LIMITED && life.millis() <= 0) {
            expired++;
        } else if (life.kind() == Life.Kind.LEASED && selection.leaseTtl() == null) {
            leased++;
        } else {
            checkNamespace(entry);
            add(
                    entry,
                    life.ttl()
                            .or(() -> Optional.ofNullable(selection.leaseTtl())
                                    .filter(ttl -> life.kind() == Life.Kind.LEASED)));
        }
    }

    private void checkNamespace(FileEntry entry) {
        var named = entry.namespace().isEmpty() ? Namespace.DEFAULT.name() : entry.namespace();
        if (entries > 0 && selection.namespace() == null && !named.equals(namespace)) {
            throw new FileMistake(
                    entry.line(),
                    "the file has the namespaces " + FileMistake.quoted(namespace) + " and " + FileMistake.quoted(named)
                            + ", but an import writes to one. Split the file, or give --namespace");
        }
        namespace = named;
    }

    private void add(FileEntry entry, Optional<String> ttl) {
        var item = Part.Item.of(selection.key(entry), entry, ttl);
        if (!part.hasRoomFor(item)) {
            fullParts.accept(part);
            part = new Part();
            parts++;
        }
        if (!part.add(item)) {
            warnings.accept(FileMistake.at(
                    entry.line(), FileMistake.quoted(entry.key()) + " is there twice; the last value counts"));
        }
        keys.accept(item.key().text());
        entries++;
    }

    Part lastPart() {
        return part;
    }

    int parts() {
        return parts;
    }

    long entries() {
        return entries;
    }

    /** Returns the number of entries with the prefix, which does not change when some expire. */
    long selected() {
        return entries + leased + expired;
    }

    /** Returns the number of entries that were left out because of their lease. */
    long leased() {
        return leased;
    }

    /** Returns the namespace to write to. */
    String namespace() {
        return Objects.requireNonNullElse(selection.namespace(), namespace);
    }
}
