package io.concord.server.service.watch;

import io.concord.core.access.Permission;
import io.concord.core.access.Verb;
import io.concord.core.model.EntryName;
import io.concord.core.model.KeyRange;
import java.util.List;
import java.util.OptionalLong;

/**
 * A client's request for a watch.
 *
 * @param previous whether events contain the previous entry
 * @param fromRevision the first revision to receive; empty for the next one
 */
public record WatchRequest(WatchFilter filter, boolean previous, OptionalLong fromRevision) {

    /**
     * Returns the permissions that the watch needs: to watch the selected keys, and to read them if events contain the previous
     * entry.
     */
    List<Permission> permissions() {
        return previous ? List.of(permission(Verb.WATCH), permission(Verb.READ)) : List.of(permission(Verb.WATCH));
    }

    private Permission permission(Verb verb) {
        return filter.selection() instanceof Selection.OneKey one
                ? Permission.of(verb, new EntryName(filter.namespace(), one.key()))
                : Permission.of(
                        verb,
                        filter.namespace(),
                        KeyRange.prefix(((Selection.WithPrefix) filter.selection()).prefix()));
    }
}
