package io.concord.transport.http;

import io.concord.settings.TlsSettings;
import java.io.EOFException;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Objects;

/** The last usable content of a truststore or a key store. Not thread-safe. */
final class TlsFile<T> {
    interface Parser<T> {
        /** Reads a store. Refuses a replacement that has neither certificates nor keys. */
        T parse(byte[] bytes, boolean isReplacement) throws IOException, GeneralSecurityException;
    }

    private final String role;
    private final TlsSettings.Store store;
    private final Parser<T> parser;

    /** A pipe can be read only once. */
    private final boolean isRegular;

    private byte[] bytes;
    private T content;
    private String loggedProblem = "";

    /** @param role names the file in messages, such as "the truststore" */
    TlsFile(String role, TlsSettings.Store store, Parser<T> parser) throws IOException, GeneralSecurityException {
        this.role = role;
        this.store = store;
        this.parser = parser;
        this.isRegular = Files.isRegularFile(store.file());
        this.bytes = Files.readAllBytes(store.file());
        this.content = parser.parse(bytes, false);
    }

    T content() {
        return content;
    }

    /** Returns whether the content is new. Compares the bytes, because a replaced file can have the same size and time. */
    boolean reread() {
        try {
            var found = isRegular ? Files.readAllBytes(store.file()) : bytes;
            if (Arrays.equals(found, bytes) && loggedProblem.isEmpty()) {
                return false;
            }
            content = parser.parse(found, true);
            bytes = found;
            loggedProblem = "";
            log(Level.INFO, role + " " + store.file() + " has changed; new connections use it");
            return true;
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            warnOnce(problem(role, store, e));
            return false;
        }
    }

    private void warnOnce(String problem) {
        if (!problem.equals(loggedProblem)) {
            loggedProblem = problem;
            log(
                    Level.WARNING,
                    problem + ". Its last usable content stays in use. Repair the file;"
                            + " the client reads it again for each new connection");
        }
    }

    /** Gets the logger only now, so that a command starts without the logging framework. */
    private static void log(Level level, String message) {
        System.getLogger(Tls.class.getName()).log(level, message);
    }

    static String problem(String role, TlsSettings.Store store, Exception cause) {
        return role + " " + store.file() + " cannot be used as " + store.type() + ": " + reason(cause);
    }

    private static String reason(Exception cause) {
        if (cause instanceof NoSuchFileException) {
            return "the file does not exist";
        }
        if (cause instanceof AccessDeniedException) {
            return "this process may not read the file";
        }
        return Objects.requireNonNullElse(
                cause.getMessage(), cause instanceof EOFException ? "the file is incomplete" : cause.toString());
    }
}
