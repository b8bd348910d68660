package io.concord.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.core.protocol.properties.PropertiesText;
import java.io.IOException;
import java.io.StringReader;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PropertiesTextTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "host=a\r\nport : 80\rname shop",
                "# comment\n! comment\n\n  city=Z\\u00fcrich",
                "text=a\\tb\\nc\\rd\\fe\\\\",
                "long=first, \\\n   second\nempty",
                "a\\=b=c\\"
            })
    void a_plain_file_is_read_as_the_jdk_reads_it(String text) throws IOException {
        var expected = new Properties();
        expected.load(new StringReader(text));

        assertThat(PropertiesText.documents(text)).singleElement().isEqualTo(expected);
    }

    @Test
    void an_escaped_comma_does_not_split_a_list() {
        assertThat(PropertiesText.documents("hosts[]=a\\,b,c"))
                .containsExactly(Map.of("hosts[0]", "a,b", "hosts[1]", "c"));
    }

    @Test
    void a_separator_begins_a_document_unless_it_follows_a_comment() {
        assertThat(PropertiesText.documents("a=1\n#---\nb=2\n# comment\n#---\nc=3"))
                .containsExactly(Map.of("a", "1"), Map.of("b", "2", "c", "3"));
    }

    @Test
    void an_incomplete_escape_is_refused_with_its_line() {
        assertThatThrownBy(() -> PropertiesText.documents("a=1\npath=C:\\users"))
                .hasMessageContaining("(line 2)");
    }
}
