package io.concord.server.http.callers;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.AsymmetricJWK;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.KeyType;
import com.nimbusds.jose.jwk.KeyUse;
import io.concord.server.provider.ProviderKeys;
import io.concord.server.token.TokenRefusal;
import java.net.ProtocolException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.FileSystemException;
import java.security.PublicKey;
import java.text.ParseException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLException;

/**
 * Verifies signatures with the keys of the identity provider, and says why one is not valid. Any caller can read the reasons, so they
 * have no address and no key id.
 */
final class ProviderSignatures {
    private static final String NO_ANSWER = "the provider does not answer";

    private final ProviderKeys keys;

    /** The key that has signed a token. */
    record Signer(PublicKey key, BooleanSupplier removed) {}

    ProviderSignatures(ProviderKeys keys) {
        this.keys = keys;
    }

    /** @throws TokenRefusal if no current key has signed the token */
    Signer signer(String token) {
        var signed = parsed(token).orElseThrow(() -> new TokenRefusal(otherKey()));
        var tried = keys.current();
        return find(signed, tried).orElseGet(() -> {
            boolean answered = keys.refresh();
            var fresh = keys.current();
            return (fresh.equals(tried) ? Optional.<Signer>empty() : find(signed, fresh))
                    .orElseThrow(() -> new TokenRefusal(
                            fresh.stream().anyMatch(matcher(signed.getHeader())::matches)
                                    ? otherKey()
                                    : noKey(answered)));
        });
    }

    private static Optional<JWSObject> parsed(String token) {
        try {
            return Optional.of(JWSObject.parse(token));
        } catch (ParseException e) {
            return Optional.empty();
        }
    }

    private Optional<Signer> find(JWSObject signed, List<JWK> among) {
        return among.stream()
                .filter(matcher(signed.getHeader())::matches)
                .flatMap(key -> verify(signed, key).stream())
                .findFirst();
    }

    private Optional<Signer> verify(JWSObject signed, JWK key) {
        try {
            return key instanceof AsymmetricJWK pair
                            && signed.verify(new DefaultJWSVerifierFactory()
                                    .createJWSVerifier(signed.getHeader(), pair.toPublicKey()))
                    ? Optional.of(
                            new Signer(pair.toPublicKey(), () -> !keys.current().contains(key)))
                    : Optional.empty();
        } catch (JOSEException e) {
            return Optional.empty();
        }
    }

    private String otherKey() {
        return "its signature does not match the key in " + keys.setting()
                + "; another key signed it, or it was changed";
    }

    private String noKey(boolean answered) {
        var unreadable = "this node cannot read the keys in " + keys.setting() + ": ";
        return keys.failure()
                .map(failure -> unreadable + kind(failure) + "; its log has the details")
                .orElse(
                        answered
                                ? "no key in " + keys.setting() + " has its key id ('kid') and algorithm"
                                : unreadable + NO_ANSWER);
    }

    private static String kind(Exception failure) {
        if (failure instanceof ProtocolException) {
            return "the provider answers with an error";
        }
        if (failure instanceof UnknownHostException) {
            return "the host is unknown";
        }
        if (failure instanceof SSLException) {
            return "TLS failed, for example because the certificate is not trusted";
        }
        if (failure instanceof SocketException || failure instanceof SocketTimeoutException) {
            return NO_ANSWER;
        }
        return failure instanceof FileSystemException
                ? "the file is missing or not readable"
                : "it gives no public key as PEM, JWK or JWKS";
    }

    /** Null stands for a key without a use or an id, such as one from PEM. */
    private static JWKMatcher matcher(JWSHeader header) {
        var matcher = new JWKMatcher.Builder()
                .keyType(KeyType.forAlgorithm(header.getAlgorithm()))
                .keyUses(KeyUse.SIGNATURE, null);
        return (header.getKeyID() == null ? matcher : matcher.keyIDs(header.getKeyID(), null)).build();
    }
}
