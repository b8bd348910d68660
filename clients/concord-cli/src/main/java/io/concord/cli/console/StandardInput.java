package io.concord.cli.console;

import java.io.FilterInputStream;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicBoolean;

/** The standard input of one command. It can stand for one file only, because a second reader would find it empty. */
public final class StandardInput {
    private final InputStream in;
    private final AtomicBoolean isTaken = new AtomicBoolean();

    public StandardInput(InputStream in) {
        this.in = in;
    }

    /** Returns the stream. Closing it leaves standard input open. */
    InputStream take() {
        if (isTaken.getAndSet(true)) {
            throw CommandFailure.usage("standard input is needed for two inputs, but can be read only once;"
                    + " give one of them as a file, or as <(command)");
        }
        return new FilterInputStream(in) {
            @Override
            public void close() {}
        };
    }
}
