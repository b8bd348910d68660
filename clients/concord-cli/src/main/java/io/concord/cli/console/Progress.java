package io.concord.cli.console;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.function.LongConsumer;

/**
 * Shows the progress of a long operation on standard error. On a terminal, it redraws one line. Elsewhere, it prints a line at
 * each quarter; if the total is unknown, it prints a line each time the number of bytes has doubled.
 */
public final class Progress implements LongConsumer, AutoCloseable {
    private static final String BEGIN = "\r\u001b[2K";
    private static final long REDRAW_NANOS = 200_000_000;
    private static final long MIB = 1024 * 1024;
    private static final long FIRST_BYTES = 16 * MIB;

    private final Terminal terminal;
    private final String what;
    private final long total;
    private long shownNanos;
    private long shownQuarters;
    private long nextBytes = FIRST_BYTES;
    private boolean drawn;

    /**
     * Creates a progress display that shows nothing yet.
     *
     * @param what name of the operation, such as {@code backup}
     * @param total total number of bytes; 0 if unknown
     */
    public Progress(Terminal terminal, String what, long total) {
        this.terminal = terminal;
        this.what = what;
        this.total = total;
    }

    /** Returns the display of a preparing or final step. In a file, it prints nothing for a small total, because cron mails each line. */
    public static Progress ofStep(Terminal terminal, String what, long total) {
        return new Progress(terminal, what, total < FIRST_BYTES ? 0 : total);
    }

    /** Returns a stream that reports how many bytes have been read from it. */
    public static InputStream counting(InputStream source, LongConsumer progress) {
        return new FilterInputStream(source) {
            private long count;

            @Override
            public int read() throws IOException {
                int read = super.read();
                count += read < 0 ? 0 : 1;
                progress.accept(count);
                return read;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int read = super.read(bytes, offset, length);
                count += Math.max(0, read);
                progress.accept(count);
                return read;
            }
        };
    }

    @Override
    public void accept(long bytes) {
        if (terminal.redrawsMessages()) {
            redraw(bytes);
        } else if (isNews(bytes)) {
            terminal.err().println(line(bytes));
        }
    }

    private boolean isNews(long bytes) {
        if (total > 0) {
            long before = shownQuarters;
            shownQuarters = Math.max(before, bytes * 4 / total);
            return shownQuarters > before;
        }
        boolean isNews = bytes >= nextBytes;
        while (bytes >= nextBytes) {
            nextBytes *= 2;
        }
        return isNews;
    }

    /** Erases the line from the terminal. */
    @Override
    public void close() {
        if (drawn) {
            terminal.err().print(BEGIN);
            terminal.err().flush();
        }
    }

    private void redraw(long bytes) {
        long now = System.nanoTime();
        if (now - shownNanos >= REDRAW_NANOS) {
            shownNanos = now;
            drawn = true;
            terminal.err().print(BEGIN + line(bytes));
            terminal.err().flush();
        }
    }

    private String line(long bytes) {
        return total > 0
                ? String.format(
                        Locale.ROOT, "%s: %d of %d MiB (%d %%)", what, bytes / MIB, total / MIB, bytes * 100 / total)
                : String.format(Locale.ROOT, "%s: %d MiB", what, bytes / MIB);
    }
}
