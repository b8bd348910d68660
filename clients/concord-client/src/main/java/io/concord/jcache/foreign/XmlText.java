package io.concord.jcache.foreign;

import io.concord.core.format.SavedText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Decodes XML files. A file that declares UTF-8 may have another encoding, because editors do not change the declaration. */
final class XmlText {
    private static final Pattern DECLARED =
            Pattern.compile("\\s*<\\?xml[^>]*encoding\\s*=\\s*[\"'](?!(?i)utf|us-ascii)([A-Za-z][\\w.-]*)");

    private XmlText() {}

    static String decode(byte[] bytes) {
        if (bytes.length > 1 && (bytes[0] == 0 || bytes[1] == 0)) {
            return new String(bytes, bytes[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE);
        }
        var declared = DECLARED.matcher(new String(bytes, StandardCharsets.ISO_8859_1));
        if (declared.lookingAt() && Charset.isSupported(declared.group(1))) {
            return new String(bytes, Charset.forName(declared.group(1)));
        }
        try {
            return SavedText.decode(bytes);
        } catch (IOException notUnicode) {
            return new String(bytes, Charset.forName("windows-1252"));
        }
    }
}
