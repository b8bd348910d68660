package io.concord.core.backup;

import io.concord.core.Samples;
import io.concord.core.format.FormatLevel;
import io.concord.core.history.ChangeKind;
import io.concord.core.history.HistoryPolicy;
import io.concord.core.history.KeptChange;
import io.concord.core.history.Point;
import io.concord.core.history.Scope;
import io.concord.core.history.Stamp;
import io.concord.core.history.StoredPolicy;
import io.concord.core.model.Author;
import io.concord.core.model.Entry;
import io.concord.core.model.Key;
import io.concord.core.model.Lifetime;
import io.concord.core.model.Namespace;
import io.concord.core.model.NamespaceSettings;
import io.concord.core.model.Tags;
import io.concord.core.model.TokenSelector;
import io.concord.core.token.IssuedToken;
import io.concord.core.token.SigningKey;
import io.concord.core.token.TokenBearer;
import io.concord.core.token.TokenId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A small backup with a record of each kind. */
public final class SampleBackup {
    public static final BackupHeader HEADER =
            new BackupHeader("cluster-id", "orders", "n1", "1.2.3", 1_767_225_600_000L, 9, 5_000);

    private SampleBackup() {}

    public static List<BackupRecord> records() {
        var records = new ArrayList<>(recordsWithoutRules());
        records.addAll(
                3,
                List.of(new BackupRecord.Rule(Samples.rule("others")), new BackupRecord.Rule(Samples.rule("tenants"))));
        return records;
    }

    /** Returns the records of a file of version 3. */
    public static List<BackupRecord> recordsWithHistory() {
        var records = new ArrayList<>(records());
        records.addAll(5, history());
        return records;
    }

    /** Returns two policies, and a change of each kind. */
    public static List<BackupRecord> history() {
        var all = new HistoryPolicy(Scope.prefix(Namespace.DEFAULT, ""), HistoryPolicy.ALL_VERSIONS, 600_000);
        var none = new HistoryPolicy(Scope.prefix(Namespace.DEFAULT, "cache/"), 0, 0);
        return List.of(
                new BackupRecord.Policies(List.of(new StoredPolicy(all, point(1)), new StoredPolicy(none, point(2)))),
                kept(2, ChangeKind.CREATED, null, Lifetime.NEVER),
                kept(3, ChangeKind.UPDATED, Samples.entry("b", "1", 2, 2, Lifetime.until(9_000)), 6_000),
                kept(4, ChangeKind.DELETED, Samples.entry("b", "2", 2, 3, Lifetime.ofLease(3)), Lifetime.NEVER),
                kept(5, ChangeKind.CREATED, null, Lifetime.NEVER),
                kept(6, ChangeKind.EXPIRED, Samples.entry("b", "3", 5, 5, Lifetime.ofLease(2)), 0));
    }

    private static BackupRecord kept(long revision, ChangeKind kind, @Nullable Entry before, long leftMillis) {
        var stamp = new Stamp(point(revision), revision * 500, Samples.ALICE, "", revision == 3 ? "caf\u00e9" : "", 1);
        return new BackupRecord.Kept(new KeptChange(
                Samples.at("b"), stamp, kind, Optional.ofNullable(before), point(revision - 1), leftMillis));
    }

    private static Point point(long revision) {
        return new Point(revision, HEADER.createdMillis() - 100 + revision);
    }

    /** Returns the records that version 1 of the format supports. */
    public static List<BackupRecord> recordsWithoutRules() {
        return List.of(
                new BackupRecord.SavedLease(3, 30_000, 20_000, Samples.ALICE),
                new BackupRecord.Revocation(TokenSelector.ofId("https://idp", "t-1"), BackupRecord.Revocation.FOREVER),
                new BackupRecord.Revocation(new TokenSelector("https://idp", "", "bob", 5_000), 60_000),
                new BackupRecord.Space(Samples.CONFIG, new NamespaceSettings(60_000, 1_000, 1L << 33)),
                new BackupRecord.Stored(Samples.entry("leased", "1", 2, 9, Lifetime.ofLease(3))),
                new BackupRecord.Space(Namespace.DEFAULT, NamespaceSettings.NONE),
                new BackupRecord.Stored(new Entry(
                        new Key("a"),
                        Samples.text("x"),
                        1,
                        1,
                        1,
                        Samples.ALICE,
                        0,
                        Lifetime.FOREVER,
                        Tags.of("team:a", "\u00e9"))),
                new BackupRecord.Stored(Samples.entry("\ud83d\ude00", "", 5, 7, Lifetime.until(60_000))));
    }

    public static BackupTotals totals() {
        return totals(records());
    }

    public static BackupTotals totals(List<BackupRecord> records) {
        var tally = BackupTally.NOTHING;
        for (var record : records) {
            tally = tally.with(record);
        }
        return tally.totals();
    }

    public static byte[] file() {
        return file(records(), FormatLevel.FIRST);
    }

    static byte[] file(List<BackupRecord> records, int level) {
        try {
            var out = new ByteArrayOutputStream();
            var writer = BackupWriter.begin(out, HEADER, level);
            for (var record : records) {
                writer.write(record);
            }
            writer.finish();
            return out.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static SavedTokens tokens() {
        var root = new Author("issuer", "root");
        var key = new SigningKey(new TokenId("k1"), "public", "sealed", root, 1_000, 0, 9_000);
        var token = new IssuedToken(
                new TokenId("t1"),
                new TokenBearer("shop", List.of("staff")),
                key.id(),
                root,
                2_000,
                8_000,
                9_000,
                Optional.empty());
        return new SavedTokens(List.of(key), List.of(token));
    }
}
