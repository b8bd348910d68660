package io.concord.cli.dev.keys;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.RSAKey;
import io.concord.cli.console.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.Base64;

/**
 * The RSA key pair whose tokens a local cluster trusts. The private key stays in this JVM and in a file that only its owner can
 * read.
 */
public final class SigningKey {
    /** Name of the file with the public key. */
    public static final String PUBLIC_FILE = "public-key.pem";

    private static final String PRIVATE_FILE = "signing-key.pem";
    private static final int KEY_BITS = 2048;

    private final RSAPrivateCrtKey privateKey;
    private final RSAPublicKey publicKey;

    private SigningKey(RSAPrivateCrtKey privateKey) throws GeneralSecurityException {
        this.privateKey = privateKey;
        var spec = new RSAPublicKeySpec(privateKey.getModulus(), privateKey.getPublicExponent());
        this.publicKey = (RSAPublicKey) KeyFactory.getInstance("RSA").generatePublic(spec);
    }

    /** Creates a key pair without storing it. */
    public static SigningKey generate() {
        try {
            var generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(KEY_BITS);
            return new SigningKey((RSAPrivateCrtKey) generator.generateKeyPair().getPrivate());
        } catch (GeneralSecurityException e) {
            throw CommandFailure.local("this JDK cannot create an RSA key: " + e.getMessage(), e);
        }
    }

    /** Returns the key pair that is stored in a directory, and creates it if there is none. */
    public static SigningKey inDirectory(Path directory) {
        Path file = directory.resolve(PRIVATE_FILE);
        if (Files.exists(file) && Files.exists(directory.resolve(PUBLIC_FILE))) {
            return load(file);
        }
        SigningKey key = Files.exists(file) ? load(file) : generate();
        key.save(directory);
        return key;
    }

    /** Writes both keys as PEM files that only their owner can read. */
    public void save(Path directory) {
        PrivateFiles.createDirectories(directory);
        PrivateFiles.write(directory.resolve(PRIVATE_FILE), PemAuthority.block("PRIVATE KEY", privateKey.getEncoded()));
        PrivateFiles.write(directory.resolve(PUBLIC_FILE), PemAuthority.block("PUBLIC KEY", publicKey.getEncoded()));
    }

    /** Returns the key that verifies tokens. */
    public RSAPublicKey publicKey() {
        return publicKey;
    }

    /** Returns the key that signs tokens. */
    RSAPrivateCrtKey privateKey() {
        return privateKey;
    }

    /** Returns the {@code kid} of the tokens: the thumbprint of the key (RFC 7638), which is different for each key. */
    public String id() {
        try {
            return new RSAKey.Builder(publicKey).build().computeThumbprint().toString();
        } catch (JOSEException e) {
            throw CommandFailure.local("this JDK cannot compute SHA-256: " + e.getMessage(), e);
        }
    }

    private static SigningKey load(Path file) {
        try {
            String body = Files.readString(file).replaceAll("-----[A-Z ]+-----", "");
            var spec = new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(body));
            return new SigningKey(
                    (RSAPrivateCrtKey) KeyFactory.getInstance("RSA").generatePrivate(spec));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException | ClassCastException e) {
            throw CommandFailure.local(
                    "cannot read the signing key " + file + " (" + e.getMessage()
                            + "); it must be an RSA key in PKCS#8 PEM. Delete it, and the next start creates another one;"
                            + " tokens signed with the old one are then refused",
                    e);
        }
    }
}
