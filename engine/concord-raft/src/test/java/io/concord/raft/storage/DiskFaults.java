package io.concord.raft.storage;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Decides when a {@link FakeDisk} fails, and counts its operations. */
final class DiskFaults {
    private long operations;
    private long failIn = -1;
    private boolean failAlways;
    private FakeDisk.@Nullable Operation failOnly;
    private boolean broken;

    /** Makes all operations fail after this many more. */
    void after(int more) {
        plan(more, true, null);
    }

    /** Makes one operation of this kind fail after this many more. */
    void once(FakeDisk.Operation operation, int more) {
        plan(more, false, operation);
    }

    void heal() {
        failIn = -1;
        broken = false;
    }

    long operations() {
        return operations;
    }

    boolean concernReads() {
        return failOnly == FakeDisk.Operation.READ;
    }

    /** Counts an operation that is about to happen, and throws an exception if it must fail. */
    void before(FakeDisk.Operation operation) throws IOException {
        operations++;
        if (failOnly != null && failOnly != operation) {
            return;
        }
        if (broken || (failIn >= 0 && failIn-- == 0)) {
            broken = failAlways;
            throw new IOException("no space left on device");
        }
    }

    private void plan(int more, boolean always, FakeDisk.@Nullable Operation only) {
        heal();
        failIn = more;
        failAlways = always;
        failOnly = only;
    }
}
