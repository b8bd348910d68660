package io.concord.spring.session;

import java.time.Duration;
import java.time.Instant;

/**
 * The data of a session besides its attributes. It is written again with every change of an attribute, so that its revision tells
 * whether the session has changed.
 *
 * @param created when the session was created
 * @param interval after which the session expires unless it is used; negative if never
 * @param state what has happened to the id
 * @param user the name of the user; empty before a login
 */
record SessionHead(Instant created, Duration interval, State state, String user) {
    private static final int PARTS = 4;

    enum State {
        /** The session has its first id. */
        CREATED,
        /** The session had another id before. */
        RENAMED,
        /** The session has another id now. This head stays for a moment, so that watchers and requests can tell that from a deletion. */
        MOVED
    }

    /** Reads the text of a head. */
    static SessionHead parse(String text) {
        var parts = text.split(" ", PARTS);
        return new SessionHead(
                Instant.ofEpochMilli(Long.parseLong(parts[0])),
                Duration.parse(parts[1]),
                State.valueOf(parts[2]),
                parts[PARTS - 1]);
    }

    SessionHead moved() {
        return new SessionHead(created, interval, State.MOVED, "");
    }

    /** Returns the text that is stored: {@code 1766323200000 PT30M CREATED alice}. */
    String text() {
        return created.toEpochMilli() + " " + interval + " " + state + " " + user;
    }
}
