package io.concord.core.state;

import io.concord.core.backup.BackupHeader;
import io.concord.core.backup.BackupRecord;
import io.concord.core.backup.BackupTotals;
import io.concord.core.backup.BackupWriter;
import io.concord.core.backup.SavedTokens;
import io.concord.core.format.FormatLevel;
import io.concord.core.model.EvictionSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * Writes a view as a backup: entries, namespaces, leases, revocations, access rules, history, and Concord's own tokens. A backup has
 * no recent commits or remembered requests.
 */
final class Backup {
    private Backup() {}

    static BackupTotals write(KeyspaceView view, History history, int levelMax, BackupHeader header, OutputStream out)
            throws IOException {
        int level = Math.min(levelMax, levelNeeded(view, history));
        var tokens = levelMax >= FormatLevel.SEVENTH
                ? SavedTokens.partsOf(view.signingKeys(), view.tokens())
                : List.<SavedTokens>of();
        var backup = BackupWriter.begin(out, header, level, tokens);
        for (var lease : view.state().leases()) {
            backup.write(
                    new BackupRecord.SavedLease(lease.id(), lease.ttlMillis(), lease.deadlineMillis(), lease.owner()));
        }
        for (var revocation : view.state().revocations()) {
            backup.write(new BackupRecord.Revocation(revocation.tokens(), revocation.deadlineMillis()));
        }
        for (var stored : view.rules()) {
            backup.write(new BackupRecord.Rule(stored.rule()));
        }
        if (history.isStarted() && level >= FormatLevel.HISTORY) {
            backup.write(new BackupRecord.Policies(history.policies().ascending())
                    .upTo(level)
                    .orElseThrow());
            for (var change : history.changes()) {
                backup.write(new BackupRecord.Kept(level >= FormatLevel.CACHES ? change : change.withoutAuthorName()));
            }
        }
        for (var space : view.state().contents().spaces()) {

            backup.write(new BackupRecord.Space(
                            space.getKey(),
                            space.getValue().settings(),
                            space.getValue().eviction())
                    .upTo(level)
                    .orElseThrow());
            for (var entry : space.getValue().entries()) {
                backup.write(new BackupRecord.Stored(entry.getValue()));
            }
        }
        return backup.finish();
    }

    private static int levelNeeded(KeyspaceView view, History history) {
        if (view.namespaces().stream().anyMatch(space -> space.eviction().maxAgeMillis() != 0)) {
            return FormatLevel.FOURTH;
        }
        if (view.namespaces().stream().anyMatch(space -> !space.eviction().equals(EvictionSettings.NONE))) {
            return FormatLevel.CACHES;
        }
        for (var change : history.changes()) {
            if (change.hasAuthorName()) {
                return FormatLevel.CACHES;
            }
        }
        return history.isStarted()
                ? new BackupRecord.Policies(history.policies().ascending()).level()
                : FormatLevel.FIRST;
    }
}
