package io.concord.cli.transfer;

import java.io.Closeable;
import java.io.IOException;

/** The target of an export. A file or a directory appears only with {@link #finish}. */
interface Export extends Closeable {
    /** Adds an entry with its name below the prefix. Throws {@link FileMistake} if the format cannot hold it. */
    void add(String name, FileEntry entry) throws IOException;

    /** Completes the export. Without this call, closing removes what was written. */
    void finish() throws IOException;
}
