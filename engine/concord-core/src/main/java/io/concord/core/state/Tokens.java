package io.concord.core.state;

import io.concord.core.model.Limits;
import io.concord.core.token.IssuedToken;
import io.concord.core.token.SigningKey;
import io.concord.core.token.TokenId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The tokens issued by Concord that may still be valid, and the keys that verify them. Immutable.
 *
 * @param keys the oldest first; the last one signs new tokens, all others are retired
 */
record Tokens(PersistentMap<TokenId, IssuedToken> byId, PersistentMap<Due, TokenId> byDeadline, List<SigningKey> keys)
        implements Iterable<IssuedToken> {
    static final Tokens NONE = new Tokens(PersistentMap.empty(), PersistentMap.empty(), List.of());

    /** When a token is forgotten, in the cluster's time. */
    record Due(long deadlineMillis, TokenId id) implements Comparable<Due> {
        @Override
        public int compareTo(Due other) {
            int order = Long.compare(deadlineMillis, other.deadlineMillis);
            return order == 0 ? id.compareTo(other.id) : order;
        }
    }

    Tokens {
        keys = List.copyOf(keys);
    }

    @Nullable IssuedToken get(TokenId id) {
        return byId.get(id);
    }

    int size() {
        return byId.size();
    }

    boolean isFull() {
        return size() >= Limits.TOKENS_MAX;
    }

    boolean hasAllKeys() {
        return keys.size() >= Limits.SIGNING_KEYS_MAX;
    }

    /** Returns the key that signs new tokens; empty if no key was ever added. */
    Optional<SigningKey> current() {
        return keys.isEmpty() ? Optional.empty() : Optional.of(keys.get(keys.size() - 1));
    }

    Optional<SigningKey> key(TokenId id) {
        return keys.stream().filter(key -> key.id().equals(id)).findFirst();
    }

    /** Returns when the last token of a key is forgotten; 0 if it has none. */
    long lastDeadlineOf(TokenId key) {
        return StreamSupport.stream(spliterator(), false)
                .filter(token -> token.key().equals(key))
                .mapToLong(IssuedToken::deadlineMillis)
                .max()
                .orElse(0);
    }

    /** Adds a token, or replaces the one with the same id. */
    Tokens put(IssuedToken token) {
        var rest = byId.get(token.id()) == null ? this : remove(token.id());
        return new Tokens(
                rest.byId.put(token.id(), token),
                rest.byDeadline.put(new Due(token.deadlineMillis(), token.id()), token.id()),
                rest.keys);
    }

    /** Keeps a key at least until this time, because a token needs it. */
    Tokens needing(TokenId key, long untilMillis) {
        return withKeys(each(own -> own.id().equals(key) ? own.neededUntil(untilMillis) : own));
    }

    /** Adds a key, which signs new tokens from now on, and retires the previous one. */
    Tokens put(SigningKey next, long atMillis) {
        var all = each(key -> key.isRetired() ? key : key.retiredAt(Math.max(1, atMillis)));
        all.add(next);
        return withKeys(all);
    }

    /** Adds a key that only verifies. There must be a current key. */
    Tokens putRetired(SigningKey retired) {
        var all = new ArrayList<>(keys);
        all.add(0, retired);
        all.subList(0, keys.size()).sort(Comparator.comparingLong(SigningKey::createdMillis));
        return withKeys(all);
    }

    Tokens remove(SigningKey key) {
        return withKeys(keys.stream().filter(own -> !own.id().equals(key.id())).toList());
    }

    /** Removes the tokens that are due, and the retired keys that are no longer needed by any token. */
    Tokens withoutExpired(long timeMillis) {
        var rest = this;
        for (var due : byDeadline.takeWhile(due -> due.deadlineMillis() <= timeMillis)) {
            rest = rest.remove(due.getValue());
        }
        var needed = keys.stream()
                .filter(key -> !key.isRetired() || key.neededUntilMillis() > timeMillis)
                .toList();
        return needed.size() == keys.size() ? rest : rest.withKeys(needed);
    }

    /** Iterates in ascending order of ids. */
    @Override
    public Iterator<IssuedToken> iterator() {
        return new Values<>(byId.iterator());
    }

    Tokens withKeys(List<SigningKey> others) {
        return new Tokens(byId, byDeadline, others);
    }

    private Tokens remove(TokenId id) {
        var token = byId.get(id);
        return token == null
                ? this
                : new Tokens(byId.remove(id), byDeadline.remove(new Due(token.deadlineMillis(), id)), keys);
    }

    private List<SigningKey> each(UnaryOperator<SigningKey> change) {
        var changed = new ArrayList<SigningKey>();
        keys.forEach(key -> changed.add(change.apply(key)));
        return changed;
    }
}
