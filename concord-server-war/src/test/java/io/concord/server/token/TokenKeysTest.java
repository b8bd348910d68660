package io.concord.server.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.model.Author;
import io.concord.core.token.SigningKey;
import io.concord.core.token.TokenId;
import io.concord.server.service.TokenMint;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TokenKeysTest {
    private final TokenKeys keys = new TokenKeys(Optional.of(new TokenSecret("ours")), "concord");
    private final TokenMint.NewKey own = keys.newKey();
    private final TokenMint.NewKey foreign = new TokenKeys(Optional.of(new TokenSecret("theirs")), "concord").newKey();

    @Test
    void a_key_of_a_backup_is_authentic_only_if_none_of_its_parts_was_replaced() {
        assertThat(isAuthentic(own.id(), own.publicKey(), own.sealedKey())).isTrue();
        assertThat(isAuthentic(own.id(), foreign.publicKey(), own.sealedKey())).isFalse();
        assertThat(isAuthentic(foreign.id(), foreign.publicKey(), own.sealedKey()))
                .isFalse();
        assertThat(isAuthentic(foreign.id(), foreign.publicKey(), foreign.sealedKey()))
                .isFalse();
    }

    @Test
    void a_damaged_public_key_is_not_authentic() {
        var text = own.publicKey();
        for (int at = 0; at < text.length() - 4; at++) {
            var damaged = text.substring(0, at) + "____" + text.substring(at + 4);

            assertThat(isAuthentic(own.id(), damaged, own.sealedKey()))
                    .as(damaged)
                    .isEqualTo(damaged.equals(text));
        }
    }

    private boolean isAuthentic(TokenId id, String publicKey, String sealedKey) {
        return keys.isAuthentic(new SigningKey(id, publicKey, sealedKey, new Author("", "root"), 1, 0, 0));
    }
}
