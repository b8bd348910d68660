package io.concord.transport.websocket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bytes of WebSocket frames. */
class FramesTest {
    private static final HexFormat HEX = HexFormat.of();

    /** The example of RFC 6455 §5.7. */
    @Test
    void a_frame_of_the_client_is_masked() {
        var frame = Frames.encode(Frames.PONG, "Hello".getBytes(StandardCharsets.US_ASCII), () -> 0x37fa213d);

        assertThat(HEX.formatHex(frame)).isEqualTo("8a8537fa213d7f9f4d5158");
    }

    @ParameterizedTest
    @CsvSource({"0, 8280", "125, 82fd", "126, 82fe007e", "65535, 82feffff", "65536, 82ff0000000000010000"})
    void a_length_has_its_shortest_form(int bytes, String head) {
        var frame = Frames.encode(Frames.BINARY, new byte[bytes], () -> 0);

        assertThat(HEX.formatHex(frame)).isEqualTo(head + "00".repeat(4 + bytes));
    }

    @Test
    void a_long_message_is_split_and_each_frame_has_its_own_mask() {
        int[] masks = {0};

        var frames = HEX.formatHex(Frames.encode(Frames.BINARY, new byte[65_537], () -> masks[0] += 0x01010101));

        assertThat(frames).isEqualTo("02ff0000000000010000" + "01".repeat(4 + 65_536) + "8081" + "02".repeat(5));
    }

    @Test
    void a_message_is_joined_although_a_ping_comes_between_its_frames() throws IOException {
        var frames = frames("0200" + "00020102" + "890109" + "807e000103" + "827f000000000000000104");

        assertThat(text(frames.read())).isEqualTo("9 09");
        assertThat(text(frames.read())).isEqualTo("2 010203");
        assertThat(text(frames.read())).isEqualTo("2 04");
    }

    @ParameterizedTest
    @CsvSource({
        "810141, unexpected frame",
        "c20101, unexpected frame",
        "800101, unexpected frame",
        "020101820101, unexpected frame",
        "0900, unexpected frame",
        "82810000000001, masked",
        "897e007e, more than 125 bytes",
        "8205, more than 4 bytes",
        "02030102038002, more than 4 bytes",
        "827f0000000100000001, more than 4 bytes",
        "827fffffffffffffffff, more than 4 bytes"
    })
    void a_wrong_frame_is_refused(String bytes, String reason) {
        assertThatExceptionOfType(ProtocolException.class)
                .isThrownBy(frames(bytes)::read)
                .withMessageContaining(reason);
    }

    @Test
    void a_frame_that_is_cut_off_is_not_a_message() {
        assertThatExceptionOfType(EOFException.class).isThrownBy(frames("820301")::read);
    }

    private static Frames frames(String hex) {
        return new Frames(new DataInputStream(new ByteArrayInputStream(HEX.parseHex(hex))), 4);
    }

    private static String text(Frames.Message message) {
        return message.opcode() + " " + HEX.formatHex(message.payload());
    }
}
