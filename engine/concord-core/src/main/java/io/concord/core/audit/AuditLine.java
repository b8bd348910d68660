package io.concord.core.audit;

import io.concord.core.format.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The sequence number and the hashes of one line of an audit log. A line is a JSON object, here without its newline:
 *
 * <pre>
 * {"seq":7,"prev":"&lt;hash of line 6&gt;", … ,"hash":"&lt;hash of this line&gt;"}
 * </pre>
 *
 * <p>The hash of a line is the SHA-256 of all its bytes before {@code ,"hash":}, as 64 lower-case hexadecimal digits. It covers
 * the sequence number and, through {@code prev}, all earlier lines. The first line has the number 1 and follows {@link #NOTHING}.
 *
 * @param sequence number of the line, from 1 and without gaps
 * @param previousHash hash of the previous line, as this line states it
 * @param statedHash hash of this line, as the line states it
 * @param trueHash hash of this line, computed from its bytes
 */
public record AuditLine(long sequence, String previousHash, String statedHash, String trueHash) {
    /** Stands for the line before the first one. */
    public static final AuditLine NOTHING = new AuditLine(0, "0".repeat(64), "0".repeat(64), "0".repeat(64));

    private static final String HASH_BEGINS = ",\"hash\":\"";
    private static final int TAIL_CHARACTERS = HASH_BEGINS.length() + 64 + "\"}".length();
    private static final Pattern HEAD =
            Pattern.compile("\\{\"seq\":([1-9][0-9]{0,17}),\"prev\":\"([0-9a-f]{64})\",\".*", Pattern.DOTALL);
    private static final Pattern TAIL = Pattern.compile(",\"hash\":\"([0-9a-f]{64})\"}");

    /**
     * A new line to write.
     *
     * @param text with its newline
     */
    public record Next(String text, AuditLine line) {}

    /**
     * Creates the line that follows this one.
     *
     * @param members of the JSON object, without braces: {@code "time":"…","event":"…"}; ASCII without line breaks
     */
    public Next next(String members) {
        var hashed = "{\"seq\":" + (sequence + 1) + ",\"prev\":\"" + statedHash + "\"," + members;
        var hash = sha256(hashed.getBytes(StandardCharsets.US_ASCII));
        return new Next(hashed + HASH_BEGINS + hash + "\"}\n", new AuditLine(sequence + 1, statedHash, hash, hash));
    }

    /** Parses a line without its newline; empty if the bytes are not a line of an audit log. */
    public static Optional<AuditLine> parse(byte[] bytes) {
        // ISO-8859-1 keeps one character a byte: bytes that are not ASCII enter the hash unchanged, and the patterns do
        // not need
        // them.
        var text = new String(bytes, StandardCharsets.ISO_8859_1);
        int end = text.length() - TAIL_CHARACTERS;
        if (end < 0) {
            return Optional.empty();
        }
        var head = HEAD.matcher(text);
        var tail = TAIL.matcher(text.substring(end));
        if (!head.matches() || !tail.matches()) {
            return Optional.empty();
        }
        var hashed = text.substring(0, end).getBytes(StandardCharsets.ISO_8859_1);
        return Optional.of(new AuditLine(Long.parseLong(head.group(1)), head.group(2), tail.group(1), sha256(hashed)));
    }

    /** Returns whether the line matches its hash. That does not rule out that the line was changed and its hash recomputed. */
    public boolean isIntact() {
        return statedHash.equals(trueHash);
    }

    /** Returns whether this line comes directly after another one. */
    public boolean follows(AuditLine other) {
        return sequence == other.sequence + 1 && previousHash.equals(other.statedHash);
    }

    /** Returns the SHA-256 of bytes that are not a line, such as an incomplete one that was cut off, in hexadecimal. */
    public static String sha256(byte[] bytes) {
        return HexFormat.of().formatHex(sha256().digest(bytes));
    }

    /** Returns a new digest, for bytes that do not fit into memory. */
    public static MessageDigest sha256() {
        return Sha256.newDigest();
    }
}
