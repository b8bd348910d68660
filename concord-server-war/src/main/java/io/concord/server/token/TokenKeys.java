package io.concord.server.token;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import io.concord.core.command.AdministrationOutcome;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.token.SigningKey;
import io.concord.core.token.TokenBearer;
import io.concord.core.token.TokenId;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.TokenMint;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Creates signing keys, and signs tokens with keys that this node's secret decrypts. Only this object holds a private key
 * unencrypted, and only the one that signs now.
 */
public final class TokenKeys implements TokenMint {
    private static final System.Logger LOG = System.getLogger(TokenKeys.class.getName());
    private static final String SETTING = "concord.tokens.secret (or concord.tokens.secret-file)";

    private final Optional<TokenSecret> secret;
    private final String audience;
    private volatile @Nullable Opened opened;
    private volatile @Nullable TokenId warnedOf;

    private record Opened(TokenId id, ECPrivateKey key) {}

    /**
     * @param secret shared by all nodes; empty if this node has none
     * @param audience name of the cluster
     */
    public TokenKeys(Optional<TokenSecret> secret, String audience) {
        this.secret = secret;
        this.audience = audience;
    }

    @Override
    public NewKey newKey() {
        var seal = requireSecret();
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            var pair = generator.generateKeyPair();
            var publicKey = (ECPublicKey) pair.getPublic();
            var id = idOf(publicKey);
            byte[] plain = pair.getPrivate().getEncoded();
            var sealed = seal.seal(plain, id);
            Arrays.fill(plain, (byte) 0);
            return new NewKey(new TokenId(id), Base64Url.encode(publicKey.getEncoded()), sealed);
        } catch (GeneralSecurityException | JOSEException e) {
            throw new IllegalStateException("every Java platform has P-256 and SHA-256", e);
        }
    }

    /** The encryption covers the id, and the id is the hash of the public key. So an edited backup cannot bring its own key. */
    @Override
    public boolean isAuthentic(SigningKey key) {
        var plain = requireSecret().open(key.sealedKey(), key.id().text());
        plain.ifPresent(bytes -> Arrays.fill(bytes, (byte) 0));
        try {
            var publicKey = publicKey(key);
            return plain.isPresent()
                    && Curve.P_256.equals(Curve.forECParameterSpec(publicKey.getParams()))
                    && idOf(publicKey).equals(key.id().text());
        } catch (GeneralSecurityException | JOSEException | IllegalArgumentException | IllegalStateException isNoKey) {
            return false;
        }
    }

    static ECPublicKey publicKey(SigningKey key) throws GeneralSecurityException {
        var encoded = Base64.getUrlDecoder().decode(key.publicKey());
        return (ECPublicKey) KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(encoded));
    }

    private static String idOf(ECPublicKey key) throws JOSEException {
        return new ECKey.Builder(Curve.P_256, key).build().computeThumbprint().toString();
    }

    @Override
    public void requireUse(SigningKey key) {
        privateKey(key);
    }

    @Override
    public String sign(SigningKey key, TokenBearer bearer, AdministrationOutcome.TokenRecorded recorded) {
        var claims = new TokenClaims(
                audience, recorded.id(), bearer, recorded.createdMillis() / 1_000, recorded.expiresMillis() / 1_000);
        var input = SignedForm.signingInput(key.id(), claims.toBytes());
        try {
            var signature = new ECDSASigner(privateKey(key))
                    .sign(new JWSHeader(JWSAlgorithm.ES256), input.getBytes(StandardCharsets.US_ASCII));
            return input + "." + signature;
        } catch (JOSEException e) {
            throw new IllegalStateException("every Java platform has ES256", e);
        }
    }

    /** Returns the problem if this node's secret does not decrypt the key that signs now; otherwise empty. */
    public Optional<String> alarm(List<SigningKey> keys) {
        if (keys.isEmpty() || secret.isEmpty()) {
            return Optional.empty();
        }
        var current = keys.get(keys.size() - 1);
        return open(current).isPresent() ? Optional.empty() : Optional.of(differs(current));
    }

    /** Logs an error, once for each key, if this node's secret does not decrypt the key that signs now. */
    public void look(List<SigningKey> keys) {
        if (keys.isEmpty()) {
            return;
        }
        var id = keys.get(keys.size() - 1).id();
        if (!id.equals(warnedOf)) {
            warnedOf = id;
            alarm(keys).ifPresent(alarm -> LOG.log(Level.ERROR, alarm));
        }
    }

    private ECPrivateKey privateKey(SigningKey key) {
        requireSecret();
        return open(key).orElseThrow(() -> new RequestFailure(ErrorCode.CONFLICT, differs(key)));
    }

    private Optional<ECPrivateKey> open(SigningKey key) {
        var known = opened;
        if (known != null && known.id().equals(key.id())) {
            return Optional.of(known.key());
        }
        var fresh = secret.flatMap(seal -> seal.open(key.sealedKey(), key.id().text()))
                .map(TokenKeys::decoded);
        fresh.ifPresent(privateKey -> opened = new Opened(key.id(), privateKey));
        return fresh;
    }

    private static ECPrivateKey decoded(byte[] plain) {
        try {
            return (ECPrivateKey) KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(plain));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a decrypted signing key must be a P-256 key", e);
        } finally {
            Arrays.fill(plain, (byte) 0);
        }
    }

    private TokenSecret requireSecret() {
        return secret.orElseThrow(() -> new RequestFailure(
                ErrorCode.CONFLICT,
                "this node cannot create tokens: it has no " + SETTING
                        + "; set the one that the other nodes have and restart it, or ask another node"));
    }

    private static String differs(SigningKey key) {
        return "the " + SETTING + " of this node does not decrypt the signing key " + key.id()
                + ": the node that created the key has another one. Set the same on all nodes and restart those that"
                + " had another; until then this node verifies tokens but creates none";
    }
}
