package io.concord.raft.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;

/**
 * A disk in memory that loses unsynced changes in a power failure: any of the written pages, whole or torn, and any of the
 * truncated, created, renamed and deleted files. It can also fail, ignore syncs and damage files. The same seed gives the same
 * disk. Not thread-safe.
 *
 * <p>To check whether a test notices a storage that acknowledges before a sync, use {@link #ignoreSync}; for one that does not
 * sync the directory, {@link #loseRenames}. To plant a fault in the storage itself, wrap the {@link DurableStorage} in a {@code
 * RaftStorage} that, for example, ignores calls of {@code sync} or {@code save}.
 */
public final class FakeDisk implements Disk {
    /** An operation that may fail. */
    public enum Operation {
        OPEN,
        READ,
        WRITE,
        TRUNCATE,
        SYNC,
        RENAME,
        DELETE,
        SYNC_DIRECTORY
    }

    private final FakeDirectory directory = new FakeDirectory();
    private final DiskFaults faults = new DiskFaults();
    private int run;
    private boolean locked;
    private boolean ignoreSync;
    private boolean checksumsFit;
    private long freeBytes = Long.MAX_VALUE;

    /** Makes all changing operations fail after this many more. The first one that fails is half done. */
    public void failAfter(int more) {
        faults.after(more);
    }

    /** Makes one operation of this kind fail after this many more. A write that fails is half done. */
    public void failOnce(Operation operation, int more) {
        faults.once(operation, more);
    }

    /** Repairs the disk. */
    public void heal() {
        faults.heal();
    }

    /** Makes syncs return without having synced anything. */
    public void ignoreSync() {
        ignoreSync(true);
    }

    public void ignoreSync(boolean ignore) {
        ignoreSync = ignore;
    }

    /** Makes files lose their new names in a power failure, even if the directory was synced. */
    public void loseRenames() {
        directory.loseRenames();
    }

    /** Makes the checksum of every record fit, even if it is damaged, as if the storage did not check any. */
    public void fitChecksums() {
        checksumsFit = true;
    }

    /** Sets the free space that the disk reports. */
    public void freeBytes(long bytes) {
        freeBytes = bytes;
    }

    /** Returns the number of operations so far that change something. */
    public long operations() {
        return faults.operations();
    }

    /** Kills the process. Everything that it has written stays, but the files that it had open cannot be used any more. */
    public FakeDisk kill() {
        run++;
        locked = false;
        return this;
    }

    /** Cuts the power. */
    public FakeDisk crash(Random random) {
        kill();
        heal();
        directory.losePower(random);
        return this;
    }

    /** Changes one bit of a byte. */
    public void rot(String name, int offset) {
        rot(name, offset, 1);
    }

    /** Changes the bits of a byte that are set in the mask. */
    public void rot(String name, int offset, int mask) {
        var bytes = bytes(name);
        bytes[offset] ^= (byte) mask;
        file(name).replace(bytes);
    }

    /** Removes the end of a file. */
    public void cut(String name, int size) {
        file(name).replace(Arrays.copyOf(bytes(name), size));
    }

    /** Creates or replaces a file, on disk as well. */
    public void put(String name, byte[] bytes) {
        directory.durable(name).replace(bytes);
    }

    /** Removes a file, on disk as well. */
    public void remove(String name) {
        directory.forget(name);
    }

    public int size(String name) {
        return file(name).size();
    }

    public byte[] bytes(String name) {
        return file(name).bytes();
    }

    /** Returns another disk with everything that is visible on this one, all of it synced. */
    public FakeDisk copy() {
        var copy = new FakeDisk();
        list().forEach(name -> copy.put(name, bytes(name)));
        return copy;
    }

    @Override
    public List<String> list() {
        return directory.names();
    }

    @Override
    public DiskFile open(String name) throws IOException {
        var file = directory.get(name);
        if (file == null) {
            faults.before(Operation.OPEN);
            file = directory.make(name);
        }
        return new OpenFile(file, run, checksumsFit && Segment.isName(name));
    }

    @Override
    public void delete(String name) throws IOException {
        faults.before(Operation.DELETE);
        directory.delete(name);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        faults.before(Operation.RENAME);
        directory.rename(from, to);
    }

    @Override
    public void sync() throws IOException {
        faults.before(Operation.SYNC_DIRECTORY);
        if (!ignoreSync) {
            directory.sync();
        }
    }

    @Override
    public Closeable lock() throws IOException {
        if (locked) {
            throw new IOException("another process uses the directory " + name());
        }
        locked = true;
        var ofRun = run;
        return () -> {
            if (run == ofRun) {
                locked = false;
            }
        };
    }

    @Override
    public ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocate(bytes);
    }

    @Override
    public long freeBytes() {
        return freeBytes;
    }

    @Override
    public String name() {
        return "fake";
    }

    private FakeFile file(String name) {
        return Objects.requireNonNull(directory.get(name), name);
    }

    private final class OpenFile implements DiskFile {
        private final FakeFile file;
        private final int ofRun;
        private final boolean fitting;

        OpenFile(FakeFile file, int ofRun, boolean fitting) {
            this.file = file;
            this.ofRun = ofRun;
            this.fitting = fitting;
        }

        @Override
        public int read(ByteBuffer into, long position) throws IOException {
            if (faults.concernReads()) {
                faults.before(Operation.READ);
            }
            return fitting ? readFitting(into, position) : file.read(into, position);
        }

        private int readFitting(ByteBuffer into, long position) {
            var other = new FakeFile();
            other.replace(FittingChecksums.in(file.bytes()));
            return other.read(into, position);
        }

        @Override
        public void write(ByteBuffer from, long position) throws IOException {
            requireAlive();
            var bytes = new byte[from.remaining()];
            from.get(bytes);
            try {
                faults.before(Operation.WRITE);
            } catch (IOException e) {
                file.write(Arrays.copyOf(bytes, bytes.length / 2), (int) position);
                throw e;
            }
            file.write(bytes, (int) position);
        }

        @Override
        public void truncate(long size) throws IOException {
            requireAlive();
            faults.before(Operation.TRUNCATE);
            file.truncate((int) size);
        }

        @Override
        public long size() {
            return file.size();
        }

        @Override
        public void sync() throws IOException {
            requireAlive();
            faults.before(Operation.SYNC);
            if (!ignoreSync) {
                file.sync();
            }
        }

        @Override
        public void close() {
            // Nothing is kept open.
        }

        private void requireAlive() throws IOException {
            if (ofRun != run) {
                throw new IOException("the process that opened this file is gone");
            }
        }
    }
}
