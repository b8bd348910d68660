package io.concord.core.backup;

import io.concord.core.format.ByteWriter;
import io.concord.core.format.FormatLevel;
import io.concord.core.format.Sha256;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.List;

/**
 * Writes a backup file. Holds only one record in memory. Numbers are big-endian; a string is a u16 length and UTF-8. Version 5 of
 * the format:
 *
 * <pre>
 * 8 bytes   magic: CNCDBKUP
 * u8        format version: 5
 * i32, ...  length and header: string cluster id, string cluster, string node, string product version, i64 created ms,
 *             i64 revision, i64 cluster time ms
 * i32, ...  length and record, repeated, see {@link RecordFormat}: leases, revocations, rules, history, then each namespace
 *             followed by its entries, then the end record
 * 32 bytes  SHA-256 of all bytes before it
 * </pre>
 *
 * <p>A backup without a maximum age has version 4.
 * One without settings for eviction or names of authors has version 3, and one without history has version 2. Version 1 has no rules either,
 * and no number of rules in the end record; it is only read.
 *
 * <p>A backup with tokens has version 6, followed by a u8 with the version of its records. After the header, it has a frame for
 * each {@link SavedTokens}, and an empty frame.
 */
public final class BackupWriter {
    /** Media type of a backup file. */
    public static final String MEDIA_TYPE = "application/vnd.concord.backup";

    static final byte[] MAGIC = "CNCDBKUP".getBytes(StandardCharsets.US_ASCII);
    static final int VERSION = 6;
    static final int VERSION_WITHOUT_TOKENS = 5;
    static final int VERSION_WITHOUT_HISTORY = 2;
    static final int VERSION_WITHOUT_RULES = 1;
    static final int DIGEST_BYTES = 32;

    private static final int BUFFER_BYTES = 32 * 1024;

    private final MessageDigest sha256 = Sha256.newDigest();
    private final OutputStream to;
    private final DigestOutputStream out;
    private BackupTally tally = BackupTally.NOTHING;

    private BackupWriter(OutputStream to) {
        this.to = new BufferedOutputStream(to, BUFFER_BYTES);
        this.out = new DigestOutputStream(this.to, sha256);
    }

    /** Writes the header of a file for records up to a {@link BackupRecord#level}. The stream stays open, even after a failure. */
    public static BackupWriter begin(OutputStream to, BackupHeader header, int level) throws IOException {
        return begin(to, header, level, List.of());
    }

    /** Writes the header and Concord's own tokens. */
    public static BackupWriter begin(OutputStream to, BackupHeader header, int level, List<SavedTokens> tokens)
            throws IOException {
        var writer = new BackupWriter(to);
        writer.out.write(MAGIC);
        if (!tokens.isEmpty()) {
            writer.out.write(VERSION);
        }
        writer.out.write(VERSION_WITHOUT_HISTORY + level - FormatLevel.FIRST);
        writer.writeFrame(header.write().toByteArray());
        for (var part : tokens) {
            writer.writeFrame(part.encode());
        }
        if (!tokens.isEmpty()) {
            writer.writeFrame(new byte[0]);
        }
        return writer;
    }

    public void write(BackupRecord record) throws IOException {
        tally = tally.with(record);
        writeFrame(RecordFormat.encode(record));
    }

    /** Writes the end of the file and flushes it. Without this call, the file is not a valid backup. */
    public BackupTotals finish() throws IOException {
        writeFrame(tally.totals().write(new ByteWriter().u8(RecordFormat.END)).toByteArray());
        to.write(sha256.digest());
        to.flush();
        return tally.totals();
    }

    private void writeFrame(byte[] content) throws IOException {
        out.write(ByteBuffer.allocate(Integer.BYTES).putInt(content.length).array());
        out.write(content);
    }
}
