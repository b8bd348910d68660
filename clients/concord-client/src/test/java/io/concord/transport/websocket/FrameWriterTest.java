package io.concord.transport.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which thread writes a message. */
class FrameWriterTest {
    private static final int HEAD_BYTES = 8;

    /** Two bytes of head, the mask and the status. */
    private static final int CLOSE_FRAME_BYTES = 8;

    private final List<Integer> written = new ArrayList<>();
    private final List<IOException> failures = new ArrayList<>();
    private final ArrayDeque<Runnable> aside = new ArrayDeque<>();
    private ByteBuffer last = ByteBuffer.allocate(0);
    private boolean isBroken;
    private final FrameWriter writer = new FrameWriter(new Recording(), aside::add, failures::add);

    @Test
    void the_sender_writes_only_what_fits_into_the_buffer_of_the_socket() {
        send(4_000);
        send(4_001);
        send(1_000);
        send(150);
        assertThat(written).containsExactly(4_000, 4_001);

        aside.remove().run();

        assertThat(written).containsExactly(4_000, 4_001, 1_000, 150);
        assertThat(aside).isEmpty();
    }

    @Test
    void an_answer_makes_room_for_its_message_and_all_earlier_ones() {
        var first = send(4_000);
        send(4_000).wasRead();
        first.wasRead();

        send(8_000);

        assertThat(written).containsExactly(4_000, 4_000, 8_000);
    }

    @Test
    void a_message_that_waits_when_the_writer_closes_is_never_sent() {
        var small = send(200);
        var large = send(FrameWriter.UNREAD_BYTES_MAX);

        writer.close(Frames.NORMAL_CLOSURE);
        var late = send(200);
        aside.remove().run();

        assertThat(written).containsExactly(200, CLOSE_FRAME_BYTES - HEAD_BYTES);
        assertThat(last.get(0)).isEqualTo((byte) (0x80 | Frames.CLOSE));
        assertThat(last.getChar(2) ^ last.getChar(6)).as("the unmasked status").isEqualTo(1000);
        assertThat(List.of(small.maybeSent(), large.maybeSent(), late.maybeSent()))
                .containsExactly(true, false, false);
    }

    @Test
    void a_failed_write_is_reported_on_another_thread_and_nothing_follows_it() {
        isBroken = true;

        var failed = send(200);
        var next = send(200);
        assertThat(failures).isEmpty();
        aside.remove().run();

        assertThat(failures).hasSize(1);
        assertThat(failed.maybeSent()).isTrue();
        assertThat(next.maybeSent()).isFalse();
    }

    private FrameWriter.Outgoing send(int bytes) {
        var message = writer.message(Frames.BINARY, new byte[bytes]);
        message.send();
        return message;
    }

    /** Records the size of each payload. */
    private final class Recording extends OutputStream {
        @Override
        public void write(int octet) {
            throw new AssertionError("a message must be one write");
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (isBroken) {
                throw new IOException("Broken pipe");
            }
            written.add(length - HEAD_BYTES);
            last = ByteBuffer.wrap(bytes, offset, length).slice();
        }
    }
}
