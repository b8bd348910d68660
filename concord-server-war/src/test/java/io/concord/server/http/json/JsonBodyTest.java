package io.concord.server.http.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.server.service.RequestFailure;
import jakarta.json.JsonObject;
import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayInputStream;
import java.lang.reflect.Proxy;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonBodyTest {
    /** As {@code curl --data-binary @file} sends a file of Windows. */
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_body_may_begin_with_a_byte_order_mark(String charset) {
        var body = read("\ufeff{\"name\": \"K\u00f6ln\"}\r\n".getBytes(Charset.forName(charset)));

        assertThat(body.getString("name")).isEqualTo("K\u00f6ln");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
                    {"a":1,}          | not valid JSON from line 1, column
                    {"a":1}}          | not valid JSON from line 1, column
                    {"a":1,"a":2}     | a name twice in an object
                    """)
    void a_malformed_body_is_refused_with_the_place_of_the_error(String body, String message) {
        refused(body, message);
    }

    @Test
    void the_place_has_the_number_of_the_line() {
        refused("{\n\"a\": 1,\n}", "from line 3, column");
    }

    private static void refused(String body, String message) {
        assertThatThrownBy(() -> read(body.getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(RequestFailure.class)
                .hasMessageContaining(message);
    }

    private static JsonObject read(byte[] bytes) {
        var request = (HttpServletRequest) Proxy.newProxyInstance(
                JsonBodyTest.class.getClassLoader(),
                new Class<?>[] {HttpServletRequest.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "getContentLengthLong" -> (long) bytes.length;
                    case "getContentType" -> "application/json";
                    default -> null;
                });
        return JsonBody.read(request, new ByteArrayInputStream(bytes), 1_000);
    }
}
