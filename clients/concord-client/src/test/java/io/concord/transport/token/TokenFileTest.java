package io.concord.transport.token;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A token in a file that other processes replace. */
class TokenFileTest {
    private final AtomicLong now = new AtomicLong();

    @TempDir
    private Path directory = Path.of("");

    @Test
    void a_changed_file_is_read_again_after_a_second() throws IOException {
        var file = write("t1");
        var token = new TokenFile(file, now::get);
        assertThat(token.current().join()).contains("t1");

        write("longer-t2");
        assertThat(token.current().join()).contains("t1");
        now.addAndGet(TokenFile.LOOK_EACH_NANOS);

        assertThat(token.current().join()).contains("longer-t2");
    }

    @Test
    void the_file_is_read_again_at_once_when_its_token_is_rejected() throws IOException {
        var token = new TokenFile(write("t1"), now::get);
        assertThat(token.current().join()).contains("t1");
        assertThat(token.renew(Optional.of("t1"))).isFalse();

        write("t2");

        assertThat(token.renew(Optional.of("t1"))).isTrue();
        assertThat(token.current().join()).contains("t2");
    }

    /** {@code jq .access_token} prints a token in quotation marks. */
    @Test
    void a_file_may_hold_the_token_as_a_header_line_or_as_json_but_no_other_text() throws IOException {
        for (var text : List.of("Authorization: Bearer t1\n", "\"t1\"\n")) {
            assertThat(new TokenFile(write(text), now::get).current().join()).contains("t1");
        }
        assertThat(new TokenFile(write("two words"), now::get).current()).isCompletedExceptionally();
        assertThat(new TokenFile(write(""), now::get).current()).isCompletedExceptionally();
    }

    /** As editors and shells of Windows save it. */
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_file_may_begin_with_a_byte_order_mark(String charset) throws IOException {
        var file = Files.write(directory.resolve("token"), "\ufefft1\r\n".getBytes(Charset.forName(charset)));

        assertThat(new TokenFile(file, now::get).current().join()).contains("t1");
    }

    @Test
    void a_missing_file_is_a_failure_until_it_exists() throws IOException {
        var file = directory.resolve("token");
        var token = new TokenFile(file, now::get);
        assertThat(token.current()).isCompletedExceptionally();

        write("t1");

        assertThat(token.current().join()).contains("t1");
    }

    private Path write(String text) throws IOException {
        return Files.writeString(directory.resolve("token"), text);
    }
}
