package shop;

import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** One row, in a file that both instances read. It is static, because H2 calls it as a function. */
public final class Database {
    static final AtomicInteger LOADS = new AtomicInteger();
    static final AtomicBoolean PAUSE_NEXT_LOAD = new AtomicBoolean();
    static final CompletableFuture<String> PAUSED = new CompletableFuture<>();
    static final CompletableFuture<Void> RESUMED = new CompletableFuture<>();

    /** A value of the application. Only the settings for shared values allow its serialization. */
    record Row(String text) implements Serializable {}

    public static String load() {
        try {
            var row = Files.readString(Path.of(System.getProperty("database")));
            LOADS.incrementAndGet();
            if (PAUSE_NEXT_LOAD.getAndSet(false)) {
                PAUSED.complete(row);
                RESUMED.join();
            }
            return row;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
