package io.concord.core.protocol.client;

/**
 * One cache manager of a running application, as it describes itself. Long texts are cut.
 *
 * @param id random
 * @param host empty if unknown
 * @param version of the client
 */
public record ClientInstance(String id, String application, String host, long pid, String version) {
    private static final String ID_MARK = " #";

    public ClientInstance {
        id = InstanceReport.cut(id, 16);
        application = InstanceReport.cut(application, 64);
        host = InstanceReport.cut(host, 64);
        version = InstanceReport.cut(version, 32);
    }

    /** Returns the name for operators, such as {@code shop on web-1 (pid 4507)}. */
    public String name() {
        return application + (host.isEmpty() ? "" : " on " + host) + " (pid " + pid + ")";
    }

    /** Returns the unique name of one of this instance's holders or subscribers. */
    public String clientName(long random) {
        return name() + ID_MARK + id + "/" + Long.toHexString(random);
    }

    /** Returns the id of the instance in a {@link #clientName}. */
    public static String idOf(String clientName) {
        int mark = clientName.lastIndexOf(ID_MARK);
        int end = clientName.lastIndexOf('/');
        return mark < 0 || end < mark ? clientName : clientName.substring(mark + ID_MARK.length(), end);
    }

    /** Returns the name of a holder or subscriber without its ids. That of an older client stays whole. */
    public static String nameOf(String clientName) {
        int mark = clientName.lastIndexOf(ID_MARK);
        return mark < 0 ? clientName : clientName.substring(0, mark);
    }
}
