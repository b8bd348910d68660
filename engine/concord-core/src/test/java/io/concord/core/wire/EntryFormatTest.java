package io.concord.core.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import io.concord.core.model.Author;
import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.model.Value;
import org.junit.jupiter.api.Test;

class EntryFormatTest {

    @Test
    void values_that_are_read_again_share_their_author_namespace_and_content_type() {
        byte[] bytes = new ByteWriter().bytes(written("a")).bytes(written("b")).toByteArray();
        var in = new ByteReader("sample", bytes);

        var first = new ByteReader("sample", in.byteArray());
        var second = new ByteReader("sample", in.byteArray());

        assertThat(EntryFormat.readAuthor(second)).isSameAs(EntryFormat.readAuthor(first));
        assertThat(EntryFormat.readName(second).namespace())
                .isSameAs(EntryFormat.readName(first).namespace());
        assertThat(EntryFormat.readValue(second).contentType())
                .isSameAs(EntryFormat.readValue(first).contentType());
    }

    private static byte[] written(String key) {
        var out = EntryFormat.writeAuthor(new ByteWriter(), new Author("issuer", "alice"));
        EntryFormat.writeName(out, new EntryName(new Namespace("shop"), new Key(key)));
        return EntryFormat.writeValue(out, Value.of(new byte[] {1}, "text/plain"))
                .toByteArray();
    }
}
