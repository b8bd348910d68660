package io.concord.cli.tokens;

import io.concord.cli.console.InputFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Creates a proof that this machine has the secret of the nodes. It is valid for a minute and does not contain the secret. */
public final class SecretProof {
    private static final String HMAC = "HmacSHA256";
    private static final String HEADER = "{\"typ\":\"concord-secret+jwt\",\"alg\":\"HS256\"}";
    private static final String PURPOSE = "concord administrator 1";
    private static final int SECRET_BYTES_MAX = 1 << 20;

    private SecretProof() {}

    /** Returns the proof as a bearer token for the cluster with this name. */
    public static String of(Path file, String cluster, Instant now) {
        return source(InputFile.of(file), cluster, () -> now).get();
    }

    /** Reads the secret once, and returns a source of current proofs. A server can take longer to start than a proof is valid. */
    static Supplier<String> source(InputFile file, String cluster, InstantSource clock) {
        try {
            var secret = file.text(SECRET_BYTES_MAX, "for a secret").strip();
            if (secret.isEmpty()) {
                throw new IOException("the file is empty");
            }
            return () -> proof(
                    secret,
                    "{\"aud\":\"" + cluster + "\",\"iat\":" + clock.instant().getEpochSecond() + "}");
        } catch (IOException e) {
            throw file.unreadable("the secret", e);
        }
    }

    private static String proof(String secret, String payload) {
        var input = encoded(HEADER.getBytes(StandardCharsets.US_ASCII)) + "."
                + encoded(payload.getBytes(StandardCharsets.UTF_8));
        byte[] key = hmac(secret.getBytes(StandardCharsets.UTF_8), PURPOSE);
        return input + "." + encoded(hmac(key, input));
    }

    private static byte[] hmac(byte[] key, String text) {
        try {
            var mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has HMAC", e);
        }
    }

    private static String encoded(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
