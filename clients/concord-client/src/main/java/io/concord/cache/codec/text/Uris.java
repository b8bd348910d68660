package io.concord.cache.codec.text;

import java.net.URI;
import java.util.Locale;
import java.util.regex.Pattern;

/** Gives equal URIs one text. */
public final class Uris {
    private static final Pattern ESCAPED = Pattern.compile("%[0-9A-Fa-f]{2}");

    private Uris() {}

    /** Normalizes the case of scheme, host and escapes, which {@link URI#equals} ignores. */
    public static String normalized(URI uri) {
        var text = ESCAPED.matcher(uri.toString())
                .replaceAll(escaped -> escaped.group().toUpperCase(Locale.ROOT));
        if (uri.getScheme() != null) {
            text = uri.getScheme().toLowerCase(Locale.ROOT)
                    + text.substring(uri.getScheme().length());
        }
        if (uri.getHost() == null) {
            return text;
        }
        var user = uri.getRawUserInfo();
        int begin = text.indexOf("//") + 2 + (user == null ? 0 : user.length() + 1);
        return text.substring(0, begin)
                + uri.getHost().toLowerCase(Locale.ROOT)
                + text.substring(begin + uri.getHost().length());
    }
}
