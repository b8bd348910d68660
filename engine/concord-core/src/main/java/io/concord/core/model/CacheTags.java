package io.concord.core.model;

/** The tags that tell how an entry of a cache was stored. An entry with neither tag may be a put. Commands of the log depend on these tags, so they never change. */
public final class CacheTags {
    /** Marks a put, which may be the only copy of its data. */
    public static final Tag PUT = new Tag("concord.put");

    /** Marks a value that the application can load again. From format level 8 on, the store may drop it to make room. */
    public static final Tag LOAD = new Tag("concord.load");

    private CacheTags() {}

    public static boolean isPut(Entry entry) {
        return entry.tags().contains(PUT);
    }

    public static boolean isLoad(Entry entry) {
        return entry.tags().contains(LOAD);
    }
}
