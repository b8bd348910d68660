package io.concord.server.config;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.concord.core.format.SavedText;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.X509EncodedKeySpec;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The public keys of the identity provider, in the formats of MicroProfile JWT: PEM, JWK, JWKS, or one of the last two in Base64.
 *
 * @param source the keys themselves, or their file or URL
 */
public record ProviderKey(String source, boolean isLocation) {
    /** The members of a JWK that verification needs. A flaw in another one, such as a certificate, must not cost the key. */
    private static final Set<String> MEMBERS = Set.of("kty", "kid", "use", "n", "e", "crv", "x", "y");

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
            return KeyDownload.text(URI.create(source));
        }
        if (!isLocation) {
            return source;
        }
        var file = source.startsWith("file:")
                ? Path.of(URI.create(source.replace("file://localhost/", "file:/")))
                : Path.of(source);
        // MicroProfile JWT also allows a resource of the application.
        try (var resource =
                Files.exists(file) ? null : ProviderKey.class.getClassLoader().getResourceAsStream(source)) {
            return resource == null
                    ? SavedText.read(file)
                    : new String(resource.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Ignores keys that it cannot read (RFC 7517 §5), unless it can read none. */
    private static JWKSet readable(List<?> entries) throws ParseException {
        var keys = new ArrayList<JWK>();
        ParseException flaw = null;
        for (var entry : entries) {
            var members = new HashMap<String, Object>();
            if (entry instanceof Map<?, ?> json) {
                MEMBERS.forEach(name -> members.computeIfAbsent(name, json::get));
            }
            try {
                keys.add(JWK.parse(members));
            } catch (ParseException e) {
                flaw = e;
            }
        }
        if (flaw != null && keys.isEmpty()) {
            throw flaw;
        }
        return new JWKSet(keys);
    }

    private static JWKSet parse(String text) throws ParseException, GeneralSecurityException {
        if (text.startsWith("{")) {
            var json = JSONObjectUtils.parse(text);
            return readable(json.get("keys") instanceof List<?> keys ? keys : List.of(json));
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
