package io.concord.server.http.admission;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps a connection open after a harmless error, such as an entry that does not exist or a condition that does not hold. Open
 * Liberty closes the connection after each status that it counts among the errors, which costs the client a new handshake, and
 * has no setting for that. This class removes these statuses from the errors by reflection, with the names of the fields in
 * 26.0.0.5.
 */
final class KeptConnections {
    private static final System.Logger LOG = System.getLogger(KeptConnections.class.getName());
    private static final List<Integer> STATUSES = List.of(404, 409, 410, 412);
    private static final AtomicBoolean PREPARED = new AtomicBoolean();

    private KeptConnections() {}

    /**
     * Removes the statuses, once for the whole server. Only the shipped server gets this change.
     *
     * @param message any request object of the container, by which the container's classes are found
     */
    static void prepare(Object message) {
        if (PREPARED.getAndSet(true)) {
            return;
        }
        try {
            removeStatuses(message);
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "this Open Liberty version closes the connection after the statuses " + STATUSES
                            + ", which costs the caller a new one: " + e);
        }
    }

    private static void removeStatuses(Object message) throws ReflectiveOperationException {
        var codes = message.getClass().getClassLoader().loadClass("com.ibm.wsspi.http.channel.values.StatusCodes");
        var byNumber = codes.getMethod("getByOrdinal", int.class);
        var error = codes.getDeclaredField("myError");
        error.setAccessible(true);
        for (var status : STATUSES) {
            error.set(byNumber.invoke(null, status), null);
        }
    }
}
