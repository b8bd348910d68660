package io.concord.cli.console;

/**
 * The limits that hold for every node, whatever its settings. A command refuses larger input itself: Open Liberty would answer
 * without an explanation, like a proxy.
 */
public final class NodeLimits {
    /** The highest {@code concord.limits.value-bytes-max}. */
    public static final int VALUE_BYTES_MAX = 8 << 20;

    /** {@code MessageSizeLimit} in {@code server.xml}. */
    public static final int BODY_BYTES_MAX = 16 << 20;

    /** {@code limitFieldSize} in {@code server.xml}, for the address of a request and for each header. */
    public static final int FIELD_BYTES_MAX = 32 << 10;

    /** The most levels of brackets in the body of a request. */
    public static final int JSON_DEPTH_MAX = 999;

    /** The most characters of a number in the body of a request. */
    public static final int JSON_NUMBER_LENGTH_MAX = 1100;

    private NodeLimits() {}
}
