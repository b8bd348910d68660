package io.concord.core.backup;

import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import io.concord.core.format.FormatException;
import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Limits;
import io.concord.core.token.IssuedToken;
import io.concord.core.token.SigningKey;
import io.concord.core.token.TokenRecordFormat;
import io.concord.core.wire.Messages;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;

/**
 * Some of Concord's own tokens in a backup. Each such part has all signing keys, so that it can be checked and restored alone. As
 * bytes: a list of keys and a list of tokens, see {@link TokenRecordFormat}.
 *
 * @param keys their private halves are encrypted with the secret of the nodes
 * @param tokens the records, from which no token can be made. If the key of one is missing, an administrator has removed that key
 */
public record SavedTokens(List<SigningKey> keys, List<IssuedToken> tokens) {
    /** Keeps a part below one MiB. */
    public static final int TOKENS_MAX = 100;

    public SavedTokens {
        keys = List.copyOf(keys);
        tokens = List.copyOf(tokens);
        if (keys.size() > Limits.SIGNING_KEYS_MAX || tokens.size() > TOKENS_MAX) {
            throw new InvalidValueException("a part has " + keys.size() + " keys and " + tokens.size()
                    + " tokens; the limits are " + Limits.SIGNING_KEYS_MAX + " and " + TOKENS_MAX);
        }
        tokens.forEach(token -> Limits.requireTime(token.expiresMillis()));
    }

    /** Splits the tokens of a store into parts. */
    public static List<SavedTokens> partsOf(List<SigningKey> keys, Iterable<IssuedToken> tokens) {
        var all = StreamSupport.stream(tokens.spliterator(), false).toList();
        return IntStream.iterate(0, from -> from < all.size(), from -> from + TOKENS_MAX)
                .mapToObj(from -> new SavedTokens(keys, all.subList(from, Math.min(all.size(), from + TOKENS_MAX))))
                .toList();
    }

    public Optional<SigningKey> keyOf(IssuedToken token) {
        return keys.stream().filter(key -> key.id().equals(token.key())).findFirst();
    }

    /** Leaves out the keys that are not trusted, and their tokens. */
    public SavedTokens retaining(Predicate<SigningKey> isTrusted) {
        var trusted = keys.stream().filter(isTrusted).toList();
        return new SavedTokens(
                trusted,
                tokens.stream()
                        .filter(token -> keyOf(token).map(trusted::contains).orElse(true))
                        .toList());
    }

    public byte[] encode() {
        return new ByteWriter()
                .list(keys, TokenRecordFormat::write)
                .list(tokens, TokenRecordFormat::write)
                .toByteArray();
    }

    /**
     * Decodes one part.
     *
     * @throws FormatException if the bytes are not exactly one part, or contain an invalid value
     */
    public static SavedTokens decode(byte[] bytes) {
        return Messages.read(
                new ByteReader(RecordFormat.FORMAT, bytes),
                in -> new SavedTokens(in.list(TokenRecordFormat::readKey), in.list(TokenRecordFormat::readToken)),
                "backup has invalid tokens");
    }
}
