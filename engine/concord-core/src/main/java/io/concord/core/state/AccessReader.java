package io.concord.core.state;

import static io.concord.core.state.SnapshotInput.isAfter;
import static io.concord.core.state.SnapshotInput.require;

import io.concord.core.access.Rules;
import io.concord.core.access.StoredRule;
import io.concord.core.state.SnapshotFormat.Header;
import io.concord.core.token.SigningKey;
import io.concord.core.token.TokenId;
import io.concord.core.token.TokenRecordFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Reads and checks the revocations, access rules and tokens of a snapshot, or of the restore in it. */
record AccessReader(SnapshotInput in, Header header) {
    Revocations readRevocations() throws IOException {
        var ascending = new ArrayList<Revocation>();
        long lastId = 0;
        for (int i = 0; i < header.revocations(); i++) {
            var revocation = in.read(SnapshotFormat::readRevocation);
            require(
                    revocation.id() > lastId && revocation.id() <= header.lastRevocationId(),
                    "a revocation out of order or after the last id: " + revocation.id());
            require(revocation.deadlineMillis() > header.timeMillis(), "a revocation that has expired");
            ascending.add(revocation);
            lastId = revocation.id();
        }
        return Revocations.afterId(header.lastRevocationId(), ascending);
    }

    Rules readRules() throws IOException {
        var ascending = new ArrayList<StoredRule>();
        String last = null;
        for (int i = 0; i < header.rules(); i++) {
            var stored = in.read(SnapshotFormat::readRule);
            require(isAfter(last, stored.rule().name()), "rules out of order");
            require(
                    stored.revision() >= 1 && stored.revision() <= header.rulesRevision(),
                    "a rule with the invalid revision " + stored.revision());
            ascending.add(stored);
            last = stored.rule().name();
        }
        return Rules.of(header.rulesRevision(), ascending);
    }

    Tokens readTokens() throws IOException {
        var tokens = Tokens.NONE;
        TokenId last = null;
        for (int i = 0; i < header.tokens(); i++) {
            var token = in.read(TokenRecordFormat::readToken);
            require(isAfter(last, token.id()), "tokens out of order");
            require(token.deadlineMillis() > header.timeMillis(), "a token that has expired");
            tokens = tokens.put(token);
            last = token.id();
        }
        return tokens.withKeys(readKeys());
    }

    private List<SigningKey> readKeys() throws IOException {
        var keys = new ArrayList<SigningKey>();
        for (int i = 0; i < header.signingKeys(); i++) {
            var key = in.read(TokenRecordFormat::readKey);
            require(keys.stream().noneMatch(other -> other.id().equals(key.id())), "the same signing key twice");
            require(
                    key.isRetired() == i < header.signingKeys() - 1,
                    "a retired signing key at the end, or an active one before it");
            keys.add(key);
        }
        return keys;
    }
}
