package io.concord.server.http.watches;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.concord.core.protocol.ErrorCode;
import io.concord.server.http.requests.Accept;
import io.concord.server.service.RequestFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchFormTest {
    private static final String FRAMES = "application/vnd.concord.watch";

    @Test
    void a_request_without_an_accept_header_gets_events() {
        assertThat(WatchForm.of(Accept.parse(""))).isEqualTo(WatchForm.EVENTS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*/*",
                "text/*",
                "Text/Event-Stream",
                "text/event-stream, " + FRAMES,
                FRAMES + ";q=0.5, text/event-stream;q=0.501",
                FRAMES + ";q=0, */*;q=0.1",
                "application/json, */*;q=0.1",
                "text/event-stream;charset=utf-8"
            })
    void events_are_sent_unless_frames_are_preferred(String accept) {
        assertThat(WatchForm.of(Accept.parse(accept))).isEqualTo(WatchForm.EVENTS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                FRAMES,
                "Application/Vnd.Concord.Watch",
                FRAMES + ", text/event-stream",
                FRAMES + ", */*;q=0.1",
                "text/event-stream; q=0.9 , " + FRAMES,
                "*/*, text/event-stream;q=0",
                "*/*, text/*;q=0.2",
                "application/*"
            })
    void frames_are_sent_if_they_are_preferred(String accept) {
        assertThat(WatchForm.of(Accept.parse(accept))).isEqualTo(WatchForm.FRAMES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"text/html", FRAMES + ";q=0", "*/*;q=0.000", "text/event-stream;q=0, " + FRAMES + ";q=0.0"})
    void a_request_that_accepts_neither_is_refused(String accept) {
        var failure = catchThrowableOfType(RequestFailure.class, () -> WatchForm.of(Accept.parse(accept)));

        assertThat(failure.code()).isEqualTo(ErrorCode.NOT_ACCEPTABLE);
        assertThat(failure).hasMessageContaining(FRAMES);
    }
}
