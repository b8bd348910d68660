package io.concord.settings;

import io.concord.core.format.SavedText;
import io.concord.core.protocol.client.BearerToken;
import io.concord.spi.TokenCallback;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the source of the token in the settings, and reports their problems. */
record TokenReader(SettingSources sources, ClassLoader loader) {
    TokenOrigin read() {
        var key = sources.oneOf(ClientKey.TOKENS, "the token");
        if (key.isPresent()) {
            return token(key.get());
        }
        ClientKey.all()
                .filter(each -> each.key().startsWith("concord.client.oauth."))
                .flatMap(each -> sources.anywhere(each).stream())
                .findFirst()
                .ifPresent(lone -> reportMissing(lone, ClientKey.OAUTH_TOKEN_URI.key()));
        return new TokenOrigin.None();
    }

    private TokenOrigin token(ClientKey key) {
        var found = sources.anywhere(key).orElseThrow();
        if (key == ClientKey.TOKEN_SUPPLIER) {
            return supplied(found);
        }
        if (key == ClientKey.TOKEN_FILE) {
            return sources.path(found).<TokenOrigin>map(TokenOrigin.InFile::new).orElseGet(TokenOrigin.None::new);
        }
        return key == ClientKey.OAUTH_TOKEN_URI ? credentials(found) : fixed(found);
    }

    private TokenOrigin fixed(SettingSources.Found found) {
        var token = BearerToken.read(found.value().toString());
        if (token.isEmpty()) {
            sources.report(found.place() + " is not a bearer token: it has characters other than visible ASCII");
        }
        return token.<TokenOrigin>map(TokenOrigin.Fixed::new).orElseGet(TokenOrigin.None::new);
    }

    private TokenOrigin supplied(SettingSources.Found found) {
        if (found.value() instanceof TokenCallback supplier) {
            return new TokenOrigin.Supplied(supplier);
        }
        try {
            var type = Class.forName(found.value().toString(), true, loader).asSubclass(TokenCallback.class);
            return new TokenOrigin.Supplied(type.getConstructor().newInstance());
        } catch (ReflectiveOperationException | ClassCastException | LinkageError e) {
            sources.report(found.place()
                    + " is neither a TokenSupplier nor the name of a public class that implements it and has"
                    + " a public constructor without parameters: " + e);
            return new TokenOrigin.None();
        }
    }

    private TokenOrigin credentials(SettingSources.Found found) {
        var uri = tokenUri(found);
        var id = text(ClientKey.OAUTH_CLIENT_ID);
        if (id.isEmpty()) {
            reportMissing(found, ClientKey.OAUTH_CLIENT_ID.key());
        }
        var secretKey = sources.oneOf(ClientKey.SECRETS, "the client secret");
        if (secretKey.isEmpty()) {
            reportMissing(
                    found, ClientKey.OAUTH_CLIENT_SECRET.key() + " or " + ClientKey.OAUTH_CLIENT_SECRET_FILE.key());
        }
        var secret = secretKey.flatMap(this::secret);
        var parameters = new TreeMap<String, String>();
        text(ClientKey.OAUTH_SCOPE).ifPresent(scope -> parameters.put("scope", scope.replaceAll("[,\\s]+", " ")));
        text(ClientKey.OAUTH_AUDIENCE).ifPresent(audience -> parameters.put("audience", audience));
        var truststore = sources.anywhere(ClientKey.OAUTH_TRUSTSTORE)
                .flatMap(sources::path)
                .map(file -> new TlsSettings.Store(file, TlsSettings.PEM, Optional.empty()));
        return uri.isPresent() && id.isPresent() && secret.isPresent()
                ? new TokenOrigin.ClientCredentials(uri.get(), id.get(), secret.get(), parameters, truststore)
                : new TokenOrigin.None();
    }

    private Optional<URI> tokenUri(SettingSources.Found found) {
        try {
            var uri = new URI(found.value().toString());
            if (("https".equals(uri.getScheme()) || "http".equals(uri.getScheme()))
                    && uri.getHost() != null
                    && uri.getUserInfo() == null) {
                return Optional.of(uri);
            }
        } catch (URISyntaxException malformed) {
            // Reported below, without the value, which may contain the secret.
        }
        sources.report(found.place() + " must have the form https://host[:port]/path, without user and password");
        return Optional.empty();
    }

    private Optional<TokenOrigin.Secret> secret(ClientKey key) {
        return key == ClientKey.OAUTH_CLIENT_SECRET
                ? text(key).map(secret -> () -> secret)
                : sources.anywhere(key)
                        .flatMap(sources::path)
                        .map(file -> () -> SavedText.read(file).strip());
    }

    private Optional<String> text(ClientKey key) {
        return sources.anywhere(key).map(found -> found.value().toString());
    }

    private void reportMissing(SettingSources.Found given, String missing) {
        sources.report(given.place() + " is set, but " + missing + " is not");
    }
}
