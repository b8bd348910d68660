package io.concord.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.Samples;
import io.concord.core.backup.BackupReader;
import io.concord.core.backup.SampleBackup;
import io.concord.core.backup.SavedTokens;
import io.concord.core.command.Administration;
import io.concord.core.command.AdministrationOutcome;
import io.concord.core.command.AdministrationRefusal;
import io.concord.core.command.Command;
import io.concord.core.model.Limits;
import io.concord.core.model.TokenSelector;
import io.concord.core.operation.Operation;
import io.concord.core.operation.Outcome;
import io.concord.core.token.IssuedToken;
import io.concord.core.token.SigningKey;
import io.concord.core.token.TokenBearer;
import io.concord.core.token.TokenId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lost store has the key {@code old}, and the token {@code shop} for 30 days. */
class TokenRestoreTest {
    private static final long DAY_SECONDS = 86_400;

    private long day = 1;
    private final Store lost = new Store().key("old").token("shop", 30);
    private final Store fresh = new Store().key("new");

    @Test
    void a_restored_key_verifies_and_the_current_one_signs() throws IOException {
        lost.key("later").token("mail", 30);

        assertThat(fresh.restore(lost.backUp())).isEqualTo("2 valid, 0 ended");
        assertThat(fresh.restore(lost.backUp())).isEqualTo("2 valid, 0 ended");

        assertThat(fresh.keys()).hasSize(3).endsWith("new");
        assertThat(new Store().key("third").restore(fresh.backUp())).isEqualTo("2 valid, 0 ended");
    }

    @Test
    void a_restored_key_stays_as_long_as_a_token_from_after_the_backup_can_be_valid() throws IOException {
        fresh.restore(lost.backUp());

        day += 366;
        assertThat(fresh.token("a", 1).keys()).containsExactly("old", "new");
        day++;
        assertThat(fresh.token("b", 1).keys()).containsExactly("new");
    }

    @Test
    void an_expired_token_brings_no_key() throws IOException {
        day += 30;

        assertThat(fresh.restore(lost.backUp())).isEqualTo("0 valid, 1 ended");
        assertThat(fresh.keys()).containsExactly("new");
    }

    @Test
    void a_revoked_token_refers_to_the_revocation_of_this_store() throws IOException {
        var shop = new Administration.RevokeIssuedToken(new TokenId("shop"));
        lost.apply(shop);
        for (var id : List.of("other", "shop")) {
            fresh.apply(new Administration.RevokeTokens(TokenSelector.ofId(IssuedToken.ISSUER, id), 0));
        }

        assertThat(fresh.restore(lost.backUp())).isEqualTo("0 valid, 1 ended");
        assertThat(fresh.apply(shop)).isEqualTo(new AdministrationOutcome.TokensRevoked(0, 2));
    }

    @Test
    void a_store_does_not_take_back_a_key_that_it_has_removed() throws IOException {
        var backup = lost.backUp();
        lost.key("next").remove("old");

        assertThat(lost.restore(backup)).isEqualTo("0 valid, 1 ended");
        assertThat(lost.keyspace.view().revocations())
                .as("as in earlier releases")
                .isEmpty();
    }

    @Test
    void a_restored_key_stays_removed_after_its_known_tokens_have_expired() throws IOException {
        fresh.restore(lost.backUp());
        fresh.remove("old");
        lost.token("mail", 90);
        day += 60;

        assertThat(fresh.restore(lost.backUp())).isEqualTo("0 valid, 2 ended");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_key_that_one_of_two_backups_has_removed_is_gone(boolean isOlderFirst) throws IOException {
        var older = lost.token("brief", 1).backUp();
        var newer = new SavedTokens(
                lost.key("next").remove("old").backUp().keys(), older.tokens().subList(1, 2));

        fresh.restore(isOlderFirst ? older : newer);
        fresh.restore(isOlderFirst ? newer : older);

        assertThat(fresh.keys()).containsExactly("new");
    }

    @Test
    void a_token_is_left_out_until_there_is_room_for_its_key() throws IOException {
        for (int i = 1; i < Limits.SIGNING_KEYS_MAX; i++) {
            fresh.token("t" + i, 1).key("k" + i);
        }

        assertThat(fresh.restore(lost.backUp())).isEqualTo("0 valid, 0 ended");
        assertThat(fresh.remove("k1").restore(lost.backUp())).isEqualTo("1 valid, 0 ended");
    }

    @Test
    void a_store_without_a_current_key_refuses() throws IOException {
        assertThat(new Store().apply(new Administration.RestoreTokens(lost.backUp())))
                .isInstanceOf(AdministrationRefusal.SigningKeyChanged.class);
    }

    private final class Store {
        private Keyspace keyspace = new Keyspace();
        private int requests;

        Outcome apply(Operation operation) {
            long millis = day * DAY_SECONDS * 1_000;
            keyspace.apply(millis, new Command.Tick(millis));
            return keyspace.apply(millis, Samples.write("r" + requests++, millis, operation))
                    .reply()
                    .outcome();
        }

        Store key(String id) {
            var current = keyspace.view().state().tokens().current().map(SigningKey::id);
            apply(new Administration.AddSigningKey(new TokenId(id), "public", "sealed", current));
            return this;
        }

        Store token(String id, int days) {
            apply(new Administration.RecordToken(new TokenId(id), new TokenBearer(id, List.of()), days * DAY_SECONDS));
            return this;
        }

        Store remove(String key) {
            apply(new Administration.RemoveSigningKey(new TokenId(key)));
            return this;
        }

        List<String> keys() {
            return keyspace.view().signingKeys().stream()
                    .map(key -> key.id().text())
                    .toList();
        }

        SavedTokens backUp() throws IOException {
            var file = new ByteArrayOutputStream();
            keyspace.view().backUp(file, SampleBackup.HEADER);
            return new BackupReader(new ByteArrayInputStream(file.toByteArray()))
                    .tokens()
                    .get(0);
        }

        /** Also restarts from a snapshot. */
        String restore(SavedTokens saved) throws IOException {
            var restored = (AdministrationOutcome.TokensRestored) apply(new Administration.RestoreTokens(saved));
            keyspace = Restoring.fromSnapshot(keyspace.view());
            return restored.valid() + " valid, " + restored.ended() + " ended";
        }
    }
}
