package io.concord.server.http.requests;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AcceptTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                          | application/json
            */*                                         | application/json
            application/json, application/x-ndjson, */* | application/json
            application/x-ndjson;q=0.1, */*             | application/json
            application/x-ndjson, application/json      | application/x-ndjson
            application/json;q=0.9, application/*       | application/x-ndjson
            */*, Application/X-NDJSON                   | application/x-ndjson
            application/x-ndjson;q=0, text/html, ;      | none
            """)
    void weight_and_order_choose_the_type(String header, String expected) {
        var preferred = Accept.parse(header).preferred("application/json", "application/x-ndjson");

        assertThat(preferred.orElse("none")).isEqualTo(expected);
    }
}
