package io.concord.jdbc;

/** The application or its database is set up in a way in which cached results could get old. */
final class CannotFollowException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    CannotFollowException(String reason, String remedy) {
        super("Concord cannot follow the database: " + reason + ". " + remedy + ".");
    }
}
