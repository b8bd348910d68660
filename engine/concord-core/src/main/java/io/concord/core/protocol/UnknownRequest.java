package io.concord.core.protocol;

import java.util.regex.Pattern;

/** Recognises the answer of a server whose release does not know a route or a query parameter yet. */
public final class UnknownRequest {
    /** Released servers have no error code for this, so their words decide. The two releases use different words. */
    private static final Pattern DETAIL =
            Pattern.compile("no such path;|query parameter '[a-z-]+' is (unknown|not known here);");

    private UnknownRequest() {}

    /** Returns whether the {@code detail} of a problem document is such an answer. */
    public static boolean isDetail(String detail) {
        return DETAIL.matcher(detail).lookingAt();
    }
}
