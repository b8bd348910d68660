package io.concord.cli.backup;

import io.concord.cli.remote.RemoteCluster;
import io.concord.core.backup.BackupCaches;
import io.concord.core.backup.BackupRecord;
import io.concord.core.model.CacheKeys;
import io.concord.core.model.Evictable;
import io.concord.core.model.EvictionSettings;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps the entries of evictable caches out of one upload, and collects the names of caches. A cluster removes such entries only
 * from format level 4, and only after they have taken up its memory.
 */
final class CacheFilter {
    private final boolean withCaches;
    private final Map<Namespace, EvictionSettings> settings = new HashMap<>();
    private final Set<String> leftOut = new TreeSet<>();
    private final Set<String> restored = new TreeSet<>();
    private Namespace current = Namespace.DEFAULT;

    CacheFilter(boolean withCaches) {
        this.withCaches = withCaches;
    }

    /** Takes each record in a first reading, because the history of a namespace comes before its settings. */
    void learn(BackupRecord record) {
        if (record instanceof BackupRecord.Space space && !space.namespace().equals(Namespace.DEFAULT)) {
            settings.put(space.namespace(), space.eviction());
        }
    }

    /** Adds the settings that the backup lacks. */
    void completeFrom(RemoteCluster cluster) {
        if (settings.isEmpty()) {
            return;
        }
        var spaces = cluster.send(Request.get(Routes.NAMESPACES)).json().getJsonArray("namespaces");
        for (var space : spaces.getValuesAs(JsonObject.class)) {
            var operator = space.getOrDefault("operator", space).asJsonObject();
            var inStore = new EvictionSettings(evictable(operator), evictable(space), 0, 0);
            settings.computeIfPresent(
                    new Namespace(space.getString("namespace")),
                    (name, inBackup) -> BackupCaches.eviction(inBackup, inStore));
        }
    }

    private static Evictable evictable(JsonObject described) {
        return described.getBoolean("evictable", false) ? Evictable.YES : Evictable.UNSET;
    }

    /** Returns whether to send the next record of the file. */
    boolean accepts(BackupRecord record) {
        if (record instanceof BackupRecord.Space space) {
            current = space.namespace();
        } else if (record instanceof BackupRecord.Kept kept) {
            var name = kept.change().name();
            return withCaches || !eviction(name.namespace()).restoreDrops(name.key());
        } else if (record instanceof BackupRecord.Stored stored) {
            boolean isEvictable = eviction(current).restoreDrops(stored.entry().key());
            if (isEvictable && !withCaches) {
                leftOut.add(current.name());
                return false;
            }
            if (isEvictable || CacheKeys.contains(stored.entry().key())) {
                restored.add(current.name());
            }
        }
        return true;
    }

    private EvictionSettings eviction(Namespace namespace) {
        return settings.getOrDefault(namespace, EvictionSettings.NONE);
    }

    JsonObjectBuilder json() {
        return Json.createObjectBuilder()
                .add("cachesLeftEmpty", Json.createArrayBuilder(leftOut))
                .add("cachesRestored", Json.createArrayBuilder(restored));
    }
}
