package io.concord.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class DifferencesTest {
    private static List<String> printed(String before, String after) throws IOException {
        var answer =
                JsonValues.object("{\"all\":[{\"key\":\"db\",\"kind\":\"updated\",\"before\":{%s},\"after\":{%s}}]}"
                        .formatted(before.replace('\'', '"'), after.replace('\'', '"')));
        var out = new StringWriter();
        Differences.print(Terminal.plain(out, out), answer.getJsonArray("all"));
        return out.toString().lines().skip(1).toList();
    }

    @Test
    void changed_metadata_has_a_line_each() throws IOException {
        assertThat(printed(
                        "'value':'1','contentType':'text/plain','expires':'2026-11-30T02:00:00Z'",
                        "'value':1,'encoding':'json','contentType':'application/json','tags':['a','b'],'lease':7"))
                .containsExactly(
                        "content type: text/plain -> application/json",
                        "tags: none -> a,b",
                        "time to live: until 2026-11-30T02:00:00Z -> lease 7");
    }

    @Test
    void one_deadline_with_two_times_is_no_change() throws IOException {
        assertThat(printed(
                        "'value':'1','expires':'2026-11-30T02:00:00.999Z'",
                        "'value':'1','expires':'2026-11-30T02:00:01Z'"))
                .isEmpty();
    }

    @Test
    void binary_and_omitted_values_are_shown_by_size() throws IOException {
        assertThat(printed("'value':'/w==','encoding':'base64'", "'value':'ab'"))
                .containsExactly("binary value: 1 byte -> 2 bytes");
        assertThat(printed("'bytes':3", "'bytes':4"))
                .singleElement()
                .asString()
                .startsWith("value: 3 bytes -> 4 bytes");
    }

    @Test
    void json_is_compared_as_it_was_stored() throws IOException {
        assertThat(printed("'value':[1],'encoding':'json','original':'[ 1 ]'", "'value':[1],'encoding':'json'"))
                .endsWith("-[ 1 ]", "+[1]");
    }

    @Test
    void control_characters_are_escaped_except_tabs() throws IOException {
        assertThat(printed("'value':'\\tC:\\\\a'", "'value':'\\u001b[2J$1\\r'"))
                .endsWith("-\tC:\\a", "+\\u{1b}[2J$1\\u{d}");
    }
}
