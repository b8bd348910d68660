package io.concord.sample;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** Ends an instance of {@code concord demo} with its parent process. Even {@code kill -9} of the parent closes the standard input. */
final class ParentWatch {
    private ParentWatch() {}

    static void startInDemo() {
        if (Boolean.getBoolean("shop.demo")) {
            var watch = new Thread(ParentWatch::haltAfterInput, "parent-watch");
            watch.setDaemon(true);
            watch.start();
        }
    }

    private static void haltAfterInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }
}
