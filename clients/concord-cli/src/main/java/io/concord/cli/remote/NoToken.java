package io.concord.cli.remote;

import io.concord.transport.MissingToken;

/** Replaces the client's advice for a missing token, because commands do not read the client's settings. */
final class NoToken {
    private NoToken() {}

    static String forCommands(String message) {
        return message.replace(
                MissingToken.ADVICE,
                "; give --token-file FILE, or set CONCORD_TOKEN, which 'concord dev env' prints for the local cluster");
    }
}
