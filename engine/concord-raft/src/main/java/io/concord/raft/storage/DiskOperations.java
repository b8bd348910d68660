package io.concord.raft.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * Runs disk operations until one fails. From then on every call fails, because it is no longer certain what is on disk. After a
 * failed sync, the operating system may drop what it could not write, so a second attempt proves nothing.
 */
final class DiskOperations {
    /** A disk operation with a result. */
    interface Action<T> {
        T run() throws IOException;
    }

    /** A disk operation without a result. */
    interface Step {
        void run() throws IOException;
    }

    private @Nullable Throwable failure;

    boolean hasFailed() {
        return failure != null;
    }

    /** @throws UncheckedIOException if an operation has failed before */
    void check() {
        if (failure != null) {
            throw new UncheckedIOException(
                    "storage has failed: " + failure.getMessage(),
                    failure instanceof IOException io ? io : new IOException(failure));
        }
    }

    void run(Step step) {
        call(() -> {
            step.run();
            return true;
        });
    }

    <T> T call(Action<T> action) {
        check();
        try {
            return action.run();
        } catch (IOException e) {
            failure = e;
            throw new UncheckedIOException("storage has failed: " + e.getMessage(), e);
        } catch (RuntimeException | Error e) {
            failure = e;
            throw e;
        }
    }

    /** Makes all later calls fail, for a reason that is not a disk error. */
    void end(String reason) {
        if (failure == null) {
            failure = new IOException(reason);
        }
    }
}
