package io.concord.raft.storage;

import io.concord.core.format.ByteWriter;
import io.concord.raft.consensus.HardState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code vote}: term and vote in two equal slots, each with i64 number of the write, i64 term, boolean whether there is
 * a vote, and string id of the member voted for. One slot is synced before the other is written, so a torn write leaves the other
 * one. If a slot is damaged later, the other one still has the vote. The slots are in different pages of the disk.
 */
final class VoteFile {
    static final String NAME = "vote";
    static final int SLOT_BYTES = 4_096;

    private static final SmallFile FORMAT = new SmallFile(NAME, "CNVT", 1);

    private record SavedVote(long number, HardState state) {}

    private final Disk disk;
    private final DiskFile file;
    private HardState state = HardState.INITIAL;
    private long number;

    private VoteFile(Disk disk) throws IOException {
        this.disk = disk;
        this.file = disk.open(NAME);
    }

    /** Creates the file. Its content and its name are on disk when this returns. */
    static VoteFile create(Disk disk) throws IOException {
        if (exists(disk)) {
            requireUnused(disk);
            disk.delete(NAME);
        }
        var vote = new VoteFile(disk);
        vote.save(HardState.INITIAL);
        disk.sync();
        return vote;
    }

    static VoteFile read(Disk disk) throws IOException {
        if (!exists(disk)) {
            throw new StorageDamagedException(
                    disk.name() + "/" + NAME, "it is missing; this member may have forgotten a vote that it gave");
        }
        var vote = new VoteFile(disk);
        vote.load();
        return vote;
    }

    HardState state() {
        return state;
    }

    /** @throws IllegalArgumentException if the term decreases, or the id of the member is too long */
    void requireSavable(HardState next) {
        if (next.term() < state.term()) {
            throw new IllegalArgumentException("term " + next.term() + " is less than the stored term " + state.term());
        }
        if (slotOf(number + 1, next).remaining() > SLOT_BYTES) {
            throw new IllegalArgumentException(
                    "the id of the member voted for is longer than " + SLOT_BYTES + " bytes");
        }
    }

    void save(HardState next) throws IOException {
        number++;
        var slot = slotOf(number, next);
        put(slot.duplicate(), 0);
        put(slot, SLOT_BYTES);
        state = next;
    }

    void close() throws IOException {
        file.close();
    }

    private static boolean exists(Disk disk) throws IOException {
        return disk.list().contains(NAME);
    }

    /** Checks that an unfinished directory has no real vote. It may have the initial state, or a part of it. */
    private static void requireUnused(Disk disk) throws IOException {
        var bytes = WholeFile.readAll(disk, NAME);
        for (var offset = 0; offset < bytes.length; offset += SLOT_BYTES) {
            var slot = slot(disk, Arrays.copyOfRange(bytes, offset, offset + SLOT_BYTES));
            if (slot != null && !slot.state().equals(HardState.INITIAL)) {
                throw new StorageDamagedException(
                        disk.name() + "/" + IdentityFile.NAME,
                        "it is missing, although " + NAME + " has term "
                                + slot.state().term());
            }
        }
    }

    private void load() throws IOException {
        var bytes = new byte[2 * SLOT_BYTES];
        file.read(ByteBuffer.wrap(bytes), 0);
        var first = slot(disk, Arrays.copyOf(bytes, SLOT_BYTES));
        var second = slot(disk, Arrays.copyOfRange(bytes, SLOT_BYTES, 2 * SLOT_BYTES));
        var newest = second == null || (first != null && first.number() >= second.number()) ? first : second;
        if (newest == null) {
            throw new StorageDamagedException(
                    disk.name() + "/" + NAME,
                    "both copies of term and vote (at bytes 0 and " + SLOT_BYTES
                            + ") are damaged; this member may have forgotten a vote that it gave");
        }
        number = newest.number();
        state = newest.state();
        repair(first, second);
    }

    /** Repairs a damaged or old slot. The good slot may be in the page cache only, so it is synced first. */
    private void repair(@Nullable SavedVote first, @Nullable SavedVote second) throws IOException {
        file.sync();
        if (first == null || first.number() < number) {
            put(slotOf(number, state), 0);
        } else if (second == null || second.number() < number) {
            put(slotOf(number, state), SLOT_BYTES);
        }
    }

    private void put(ByteBuffer slot, int position) throws IOException {
        file.write(slot, position);
        file.sync();
    }

    private static ByteBuffer slotOf(long number, HardState state) {
        var content = new ByteWriter().i64(number).i64(state.term()).bool(state.votedFor() != null);
        content.string(state.votedFor() == null ? "" : state.votedFor());
        return FORMAT.encode(content);
    }

    private static @Nullable SavedVote slot(Disk disk, byte[] bytes) {
        return FORMAT.read(disk, bytes, in -> {
            var number = in.i64();
            var term = in.i64();
            var voted = in.bool();
            var member = in.string();
            return new SavedVote(number, new HardState(term, voted ? member : null));
        });
    }
}
