package io.concord.core.command;

import io.concord.core.format.ByteWriter;
import io.concord.core.format.Sha256;
import io.concord.core.operation.Operation;
import java.nio.ByteBuffer;

/**
 * Distinguishes operations that were sent with the same request id: the first 16 bytes of SHA-256 over the operation as {@link
 * OperationFormat} writes it, without author, request id and times.
 *
 * <p>Replicas store and compare fingerprints, so the input must stay the same even when the command format gets a new version.
 */
public record Fingerprint(long high, long low) {

    public static Fingerprint of(Operation operation) {
        byte[] bytes = OperationFormat.write(new ByteWriter(), operation).toByteArray();
        var digest = ByteBuffer.wrap(Sha256.newDigest().digest(bytes));
        return new Fingerprint(digest.getLong(), digest.getLong());
    }
}
