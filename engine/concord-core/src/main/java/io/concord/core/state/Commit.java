package io.concord.core.state;

import io.concord.core.model.Author;
import io.concord.core.model.ChangeEvent;
import io.concord.core.model.Entry;
import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/** All changes of one revision of the store, in the order in which they were made. Immutable. */
public final class Commit implements Iterable<ChangeEvent> {
    private final long revision;
    private final Author author;
    private final long writtenMillis;
    private final List<CommitPart> changes;
    private final long bytes;

    Commit(long revision, Author author, long writtenMillis, List<CommitPart> changes) {
        this.revision = revision;
        this.author = author;
        this.writtenMillis = writtenMillis;
        this.changes = List.copyOf(changes);
        long sum = CommitPart.EVENT_BYTES;
        for (var change : changes) {
            sum += change.bytes();
        }
        this.bytes = sum;
    }

    public long revision() {
        return revision;
    }

    /** Returns the author of the changes; {@link Author#CONCORD} if entries expired. */
    public Author author() {
        return author;
    }

    /** Returns when the changes were first requested, since the epoch. */
    public long writtenMillis() {
        return writtenMillis;
    }

    /** Returns the number of events. */
    public long size() {
        return changes.stream().mapToLong(CommitPart::count).sum();
    }

    /** Creates each event only when it is read, because there may be a million. */
    @Override
    public Iterator<ChangeEvent> iterator() {
        var parts = changes.iterator();
        return new Iterator<>() {
            private Iterator<ChangeEvent> part = Collections.emptyIterator();

            @Override
            public boolean hasNext() {
                while (!part.hasNext() && parts.hasNext()) {
                    part = parts.next().events();
                }
                return part.hasNext();
            }

            @Override
            public ChangeEvent next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return part.next();
            }
        };
    }

    /** Passes the name of each created or updated entry. Takes no time for the removal of many entries. */
    public void forEachWritten(Consumer<EntryName> action) {
        for (var change : changes) {
            if (change instanceof CommitPart.Single single
                    && single.event() instanceof ChangeEvent.EntryWritten written) {
                action.accept(new EntryName(written.namespace(), written.key()));
            }
        }
    }

    /** Passes the first event and the size of each part. The events of a part have the same kind and namespace. */
    public void forEachPart(ObjLongConsumer<ChangeEvent> action) {
        changes.stream()
                .filter(change -> change.count() > 0)
                .forEach(change -> action.accept(change.events().next(), change.count()));
    }

    /** Returns a placeholder for {@link RetainedCommits}. No other commit is empty. */
    Commit withoutEvents() {
        return new Commit(revision, author, writtenMillis, List.of());
    }

    List<CommitPart> changes() {
        return changes;
    }

    /** Returns the approximate memory that this commit retains, in bytes. */
    long bytes() {
        return bytes;
    }

    /** Returns the entries of a namespace before this commit. {@code after} are the entries after it. */
    PersistentMap<Key, Entry> undo(Namespace namespace, PersistentMap<Key, Entry> after) {
        var before = after;
        for (int i = changes.size() - 1; i >= 0; i--) {
            before = changes.get(i).undo(namespace, before);
        }
        return before;
    }
}
