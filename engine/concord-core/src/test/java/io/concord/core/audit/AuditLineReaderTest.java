package io.concord.core.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AuditLineReaderTest {
    private static final int BUFFER_BYTES = 64 << 10;

    @Test
    void lines_are_returned_unchanged_wherever_the_buffer_ends() throws IOException {
        var lines = Stream.of(3, BUFFER_BYTES - 5, 0, BUFFER_BYTES, BUFFER_BYTES + 1, 3 * BUFFER_BYTES, 7)
                .map("x"::repeat)
                .toList();

        var read = read(String.join("\n", lines).getBytes(StandardCharsets.ISO_8859_1));

        assertThat(read)
                .extracting(raw -> new String(raw.bytes(), StandardCharsets.ISO_8859_1))
                .isEqualTo(lines);
        assertThat(read)
                .extracting(AuditLineReader.Raw::isWhole)
                .containsExactly(true, true, true, true, true, true, false);
    }

    @Test
    void a_line_longer_than_the_limit_is_returned_in_pieces_without_a_loss() throws IOException {
        var bytes = new byte[AuditLineReader.LINE_BYTES_MAX + 10];
        bytes[bytes.length - 1] = '\n';

        assertThat(read(bytes))
                .extracting(raw -> raw.bytes().length, AuditLineReader.Raw::isWhole)
                .containsExactly(tuple(AuditLineReader.LINE_BYTES_MAX, false), tuple(9, true));
    }

    private static List<AuditLineReader.Raw> read(byte[] bytes) throws IOException {
        var reader = new AuditLineReader(new ByteArrayInputStream(bytes));
        var lines = new ArrayList<AuditLineReader.Raw>();
        for (var line = reader.next(); line.isPresent(); line = reader.next()) {
            lines.add(line.get());
        }
        return lines;
    }
}
