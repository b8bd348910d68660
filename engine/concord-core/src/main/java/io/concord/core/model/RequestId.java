package io.concord.core.model;

/**
 * The id that an author gives a request, by which a retry is recognised: 1 to 255 characters of visible ASCII. It is unique for
 * its author, not in the whole store.
 */
public record RequestId(String text) {
    private static final TextRule RULE = TextRule.ascii("request id", 0x21, Limits.REQUEST_ID_BYTES_MAX);

    public RequestId {
        RULE.check(text);
    }

    @Override
    public String toString() {
        return text;
    }
}
