package io.concord.server.config;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.concord.core.format.SavedText;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.X509EncodedKeySpec;
import java.text.ParseException;
import java.util.Base64;

/**
 * The public keys of the identity provider, in the formats of MicroProfile JWT: PEM, JWK, JWKS, or one of the last two in Base64.
 *
 * @param source the keys themselves, or their file or URL
 */
public record ProviderKey(String source, boolean isLocation) {
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final int BYTES_MAX = 1 << 20;

    public boolean isRemote() {
        return isLocation && source.matches("(?i)https?://.*");
    }

    /**
     * Reads the keys anew.
     *
     * @throws IOException if they cannot be read, or have another format
     */
    public JWKSet read() throws IOException {
        try {
            return parse(text().strip());
        } catch (ParseException | GeneralSecurityException | IllegalArgumentException | IllegalStateException e) {
            throw new IOException("it is no public key as PEM, JWK or JWKS", e);
        }
    }

    private String text() throws IOException {
        if (isRemote()) {
            return new DefaultResourceRetriever(TIMEOUT_MILLIS, TIMEOUT_MILLIS, BYTES_MAX)
                    .retrieveResource(URI.create(source).toURL())
                    .getContent();
        }
        return isLocation
                ? SavedText.read(source.startsWith("file:") ? Path.of(URI.create(source)) : Path.of(source))
                : source;
    }

    private static JWKSet parse(String text) throws ParseException, GeneralSecurityException {
        if (text.startsWith("{")) {
            var json = JSONObjectUtils.parse(text);
            return json.containsKey("keys") ? JWKSet.parse(json) : new JWKSet(JWK.parse(json));
        }
        var base64 = text.replaceAll("-----[A-Z ]+-----|\\\\n|\\s", "");
        var bytes = Base64.getDecoder().decode(base64.replace('-', '+').replace('_', '/'));
        return bytes.length > 0 && bytes[0] == '{'
                ? parse(new String(bytes, StandardCharsets.UTF_8))
                : new JWKSet(parse(new X509EncodedKeySpec(bytes)));
    }

    private static JWK parse(X509EncodedKeySpec encoded) throws GeneralSecurityException {
        try {
            return new RSAKey.Builder(
                            (RSAPublicKey) KeyFactory.getInstance("RSA").generatePublic(encoded))
                    .build();
        } catch (InvalidKeySpecException notRsa) {
            var key = (ECPublicKey) KeyFactory.getInstance("EC").generatePublic(encoded);
            return new ECKey.Builder(Curve.forECParameterSpec(key.getParams()), key).build();
        }
    }
}
