package io.concord.core.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.core.Golden;
import io.concord.core.format.ByteWriter;
import io.concord.core.format.FormatException;
import io.concord.core.format.FormatLevel;
import io.concord.core.model.Limits;
import io.concord.core.token.IssuedToken;
import io.concord.core.token.TokenRecordFormat;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class SavedTokensTest {
    private final SavedTokens sample = SampleBackup.tokens();

    @Test
    void a_file_holds_the_tokens_of_a_full_store_and_keeps_the_level_of_its_records() throws IOException {
        var reader = read(Limits.TOKENS_MAX);

        assertThat(reader.tokens().stream().flatMap(part -> part.tokens().stream()))
                .hasSize(Limits.TOKENS_MAX);
        assertThat(reader.level()).isEqualTo(FormatLevel.FIRST);
        assertThat(reader.totals()).isEqualTo(BackupTotals.NONE);
    }

    @Test
    void a_file_with_tokens_matches_its_golden_file() throws IOException {
        var file = new ByteArrayOutputStream();
        var writer = BackupWriter.begin(file, SampleBackup.HEADER, FormatLevel.FIRST, List.of(sample));

        writer.finish();

        new Golden("backup-v6").compare(file.toByteArray());
    }

    @Test
    void too_many_tokens_or_keys_are_refused() {
        var keys = new ByteWriter()
                .list(Collections.nCopies(17, sample.keys().get(0)), TokenRecordFormat::write)
                .u16(0);

        assertThatThrownBy(() -> read(Limits.TOKENS_MAX + 1)).hasMessageContaining("more tokens than a store");
        assertThatThrownBy(() -> new SavedTokens(List.of(), copies(101))).hasMessageContaining("101 tokens");
        assertThatThrownBy(() -> SavedTokens.decode(keys.toByteArray()))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("17 keys");
    }

    @Test
    void the_tokens_of_an_untrusted_key_are_left_out_and_those_of_a_removed_key_stay() {
        var removed = new SavedTokens(List.of(), sample.tokens());

        assertThat(sample.retaining(key -> true)).isEqualTo(sample);
        assertThat(sample.retaining(key -> false)).isEqualTo(new SavedTokens(List.of(), List.of()));
        assertThat(removed.retaining(key -> false)).isEqualTo(removed);
    }

    private List<IssuedToken> copies(int count) {
        return Collections.nCopies(count, sample.tokens().get(0));
    }

    private BackupReader read(int tokens) throws IOException {
        var file = new ByteArrayOutputStream();
        BackupWriter.begin(
                        file,
                        SampleBackup.HEADER,
                        FormatLevel.FIRST,
                        SavedTokens.partsOf(sample.keys(), copies(tokens)))
                .finish();
        return new BackupReader(new ByteArrayInputStream(file.toByteArray()));
    }
}
