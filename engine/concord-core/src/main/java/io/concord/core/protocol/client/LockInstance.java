package io.concord.core.protocol.client;

import io.concord.core.model.Limits;
import io.concord.core.model.RequestId;
import io.concord.core.model.Tags;
import java.util.List;
import java.util.Optional;

/**
 * The name of the instance that asks for a lock. It travels at the end of the request id, which standing connections and servers of all
 * releases take. The entry of the lock has it as a tag.
 */
public final class LockInstance {
    private static final String IN_ID = ";instance=";
    private static final String IN_TAG = "concord-instance:";
    private static final int CHARS_MAX = Limits.TAG_BYTES_MAX - IN_TAG.length();

    private LockInstance() {}

    /** Returns the end of the request ids of an instance. */
    public static String suffix(String name) {
        return IN_ID + InstanceReport.cut(name, CHARS_MAX).replace(' ', '+').replaceAll("[^!-~]", "?");
    }

    public static Tags tags(RequestId id) {
        int mark = id.text().indexOf(IN_ID);
        return mark < 0
                ? Tags.NONE
                : Tags.of(List.of(IN_TAG
                        + InstanceReport.cut(id.text().substring(mark + IN_ID.length()), CHARS_MAX)
                                .replace('+', ' ')));
    }

    public static Optional<String> nameIn(Tags tags) {
        return tags.texts().stream()
                .filter(tag -> tag.startsWith(IN_TAG))
                .map(tag -> tag.substring(IN_TAG.length()))
                .findFirst();
    }
}
