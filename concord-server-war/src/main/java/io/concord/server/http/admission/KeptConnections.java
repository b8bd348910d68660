package io.concord.server.http.admission;

import java.util.IdentityHashMap;
import java.util.List;

/**
 * Keeps a connection open after a harmless error, such as an entry that does not exist or a condition that does not hold. Open
 * Liberty closes the connection after each status that it counts among the errors, which costs the client a new handshake, and
 * has no setting for that. This class removes these statuses from the errors by reflection.
 */
final class KeptConnections {
    private static final List<Integer> STATUSES = List.of(404, 409, 410, 412);

    private KeptConnections() {}

    /** Removes the statuses for the whole server. If that fails for one, all stay errors. */
    static void keep(LibertyClasses classes) throws ReflectiveOperationException {
        var codes = classes.named("com.ibm.wsspi.http.channel.values.StatusCodes");
        var byNumber = codes.getMethod("getByOrdinal", int.class);
        var isError = codes.getMethod("isErrorCode");
        var error = LibertyClasses.field(codes, "myError", Object.class);
        var removed = new IdentityHashMap<Object, Object>();
        try {
            for (var status : STATUSES) {
                var code = byNumber.invoke(null, status);
                removed.put(code, error.get(code));
                error.set(code, null);
                if ((Boolean) isError.invoke(code)) {
                    throw new IllegalStateException(status + " is an error even without " + error);
                }
            }
            removed.clear();
        } finally {
            for (var before : removed.entrySet()) {
                error.set(before.getKey(), before.getValue());
            }
        }
    }
}
