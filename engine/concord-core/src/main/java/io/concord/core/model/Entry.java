package io.concord.core.model;

/**
 * A key with its value and metadata.
 *
 * @param createRevision the revision that created the entry; a key that is deleted and created again gets a new one
 * @param revision the revision that wrote the entry last
 * @param version the number of writes since the entry was created, from 1
 * @param author the author of the last write
 * @param writtenMillis when the last write was first requested, since the epoch
 * @param lifetime when the entry expires
 * @param tags by which the entry can be deleted together with others
 */
public record Entry(
        Key key,
        Value value,
        long createRevision,
        long revision,
        long version,
        Author author,
        long writtenMillis,
        Lifetime lifetime,
        Tags tags) {

    public Entry {
        if (createRevision < 1 || revision < createRevision) {
            throw new InvalidValueException("entry has revision " + revision + " and create revision " + createRevision
                    + "; the create revision must be between 1 and the revision");
        }
        if (version < 1 || version > revision - createRevision + 1) {
            throw new InvalidValueException("entry has version " + version + " after " + (revision - createRevision + 1)
                    + " revisions; the version must be between 1 and this number");
        }
        Limits.requireTime(writtenMillis);
    }

    /** Creates an entry without tags. */
    public Entry(
            Key key,
            Value value,
            long createRevision,
            long revision,
            long version,
            Author author,
            long writtenMillis,
            Lifetime lifetime) {
        this(key, value, createRevision, revision, version, author, writtenMillis, lifetime, Tags.NONE);
    }

    /** Returns a copy with another time to live. The revision and the version stay the same. */
    public Entry with(Lifetime other) {
        return new Entry(key, value, createRevision, revision, version, author, writtenMillis, other, tags);
    }
}
