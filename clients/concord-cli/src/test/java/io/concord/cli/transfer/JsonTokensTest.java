package io.concord.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.stream.JsonParser.Event;
import java.io.IOException;
import java.io.StringReader;
import org.junit.jupiter.api.Test;

class JsonTokensTest {
    @Test
    void a_file_may_be_longer_than_the_default_limit_of_the_parser() throws IOException {
        var tokens = new JsonTokens(new StringReader(" ".repeat(16_000_000) + "true"), 0);

        tokens.readAll(() -> {});

        assertThat(tokens.current()).isEqualTo(Event.VALUE_TRUE);
    }
}
