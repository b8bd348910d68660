package io.concord.cli.init;

import io.concord.cli.console.CommandFailure;
import java.util.regex.Pattern;

/**
 * The expected size of all keys and values, and what each member needs for it. The chart's {@code _sizes.tpl} has the same rules.
 *
 * @param text as the user has written it; empty for {@link #UNKNOWN}
 */
record DataSize(String text, long bytes) {
    static final DataSize UNKNOWN = new DataSize("", 0);

    private static final Pattern FORM = Pattern.compile("([1-9][0-9]{0,5})([MG])(i?)B?");
    private static final long GB = 1_000_000_000;
    private static final long GIB = 1L << 30;

    /** The store counts 1.4 times the data if values have 1 KB, and an evictable cache may use half of the heap. */
    private static final int HEAP_PERCENT_OF_DATA = 280;

    /** It must match the image's {@code jvm.options}. */
    private static final int HEAP_PERCENT_OF_CONTAINER = 60;

    static DataSize parse(String text) {
        var parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw CommandFailure.usage("'" + text
                    + "' is not a size of data. Write a whole number with MB, GB, MiB or GiB, such as 1500MB or 10GB");
        }
        long kilo = parts.group(3).isEmpty() ? 1000 : 1024;
        return new DataSize(
                text,
                Long.parseLong(parts.group(1)) * kilo * kilo * (parts.group(2).equals("G") ? kilo : 1));
    }

    boolean isKnown() {
        return bytes > 0;
    }

    long heapGib() {
        return Math.max(1, ceilDiv(bytes * HEAP_PERCENT_OF_DATA, 100 * GIB));
    }

    long containerGib() {
        return Math.max(1, ceilDiv(bytes * HEAP_PERCENT_OF_DATA, HEAP_PERCENT_OF_CONTAINER * GIB));
    }

    /** Has room for two snapshots and the Raft log. */
    long diskGib() {
        return Math.max(10, ceilDiv(4 * bytes, GIB) + 1);
    }

    /** Returns the time after which the health check of a starting container counts. */
    long startSeconds() {
        return 120 + ceilDiv(60 * bytes, GB);
    }

    private static long ceilDiv(long dividend, long divisor) {
        return (dividend + divisor - 1) / divisor;
    }
}
