package io.concord.transport.websocket;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/** The first line and the headers of an HTTP/1.1 request or response. */
record HttpHead(String text) {
    private static final int BYTES_MAX = 32 * 1024;
    private static final String END = "\r\n\r\n";

    /** Reads a head, and no byte after it. */
    static HttpHead read(InputStream in) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf(END, head.length() - END.length()) < 0) {
            int octet = in.read();
            if (octet < 0 || head.length() == BYTES_MAX) {
                throw new EOFException("the head of the HTTP message has no end");
            }
            head.append((char) octet);
        }
        return new HttpHead(head.toString());
    }

    String firstLine() {
        return text.substring(0, text.indexOf("\r\n"));
    }

    /** Returns the first value of a header; empty if there is none. */
    String header(String name) {
        var start = name + ":";
        return text.lines()
                .filter(line -> line.regionMatches(true, 0, start, 0, start.length()))
                .map(line -> line.substring(start.length()).strip())
                .findFirst()
                .orElse("");
    }
}
