package io.concord.core.token;

import io.concord.core.access.RuleFormat;
import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import io.concord.core.wire.EntryFormat;

/**
 * The binary format of the tokens that Concord issued, and of the keys that sign them:
 *
 * <pre>
 * bearer:        string name, u16 count, string groups, grants (see {@link RuleFormat})
 * issued token:  string id, bearer, string key id, author, i64 created ms, i64 expires ms, i64 deadline ms,
 *                  u8 0 (not revoked), or u8 1, i64 revocation id, author of the revocation, i64 revoked ms
 * signing key:   string id, string public key, string sealed key, author, i64 created ms, i64 retired ms (0 not retired),
 *                  i64 needed until ms
 * </pre>
 */
public final class TokenRecordFormat {
    private TokenRecordFormat() {}

    public static ByteWriter writeBearer(ByteWriter out, TokenBearer bearer) {
        out.string(bearer.name()).list(bearer.groups(), ByteWriter::string);
        return RuleFormat.writeGrants(out, bearer.grants());
    }

    public static TokenBearer readBearer(ByteReader in) {
        return new TokenBearer(in.string(), in.list(ByteReader::string), RuleFormat.readGrants(in));
    }

    public static ByteWriter writeId(ByteWriter out, TokenId id) {
        return out.string(id.text());
    }

    public static TokenId readId(ByteReader in) {
        return new TokenId(in.string());
    }

    public static ByteWriter write(ByteWriter out, IssuedToken token) {
        writeBearer(out.string(token.id().text()), token.bearer())
                .string(token.key().text());
        EntryFormat.writeAuthor(out, token.by()).i64(token.createdMillis()).i64(token.expiresMillis());
        return EntryFormat.writeOptional(
                out.i64(token.deadlineMillis()),
                token.revoked(),
                (to, revoked) -> EntryFormat.writeAuthor(to.i64(revoked.revocationId()), revoked.by())
                        .i64(revoked.atMillis()));
    }

    public static IssuedToken readToken(ByteReader in) {
        return new IssuedToken(
                readId(in),
                readBearer(in),
                readId(in),
                EntryFormat.readAuthor(in),
                in.i64(),
                in.i64(),
                in.i64(),
                EntryFormat.readOptional(
                        in, from -> new IssuedToken.Revoked(from.i64(), EntryFormat.readAuthor(from), from.i64())));
    }

    public static ByteWriter write(ByteWriter out, SigningKey key) {
        out.string(key.id().text()).string(key.publicKey()).string(key.sealedKey());
        return EntryFormat.writeAuthor(out, key.by())
                .i64(key.createdMillis())
                .i64(key.retiredMillis())
                .i64(key.neededUntilMillis());
    }

    public static SigningKey readKey(ByteReader in) {
        return new SigningKey(
                readId(in), in.string(), in.string(), EntryFormat.readAuthor(in), in.i64(), in.i64(), in.i64());
    }
}
