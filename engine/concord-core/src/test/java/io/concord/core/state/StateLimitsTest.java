package io.concord.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.Samples;
import io.concord.core.access.Rules;
import io.concord.core.backup.BackupRecord;
import io.concord.core.backup.BackupTally;
import io.concord.core.command.Administration;
import io.concord.core.command.AdministrationOutcome;
import io.concord.core.command.AdministrationRefusal;
import io.concord.core.command.Batched;
import io.concord.core.command.Command;
import io.concord.core.command.LeasePermissions;
import io.concord.core.command.ReplyCodec;
import io.concord.core.model.Author;
import io.concord.core.model.Entry;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Lifetime;
import io.concord.core.model.Limits;
import io.concord.core.model.Namespace;
import io.concord.core.model.NamespaceSettings;
import io.concord.core.model.Precondition;
import io.concord.core.model.Tag;
import io.concord.core.model.Tags;
import io.concord.core.model.TokenSelector;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Operation;
import io.concord.core.operation.Refusal;
import io.concord.core.operation.Reply;
import io.concord.core.operation.Transaction;
import io.concord.core.token.TokenBearer;
import io.concord.core.token.TokenId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the limits of numbers and sizes. */
class StateLimitsTest {
    private static final int MILLION = 1_000_000;
    private static final int MANY = 100_000;

    @Test
    void time_stops_at_the_end_of_the_year_9999_and_deadlines_do_not_overflow() throws IOException {
        var keyspace = new Keyspace();
        var forLong = Expiry.after(Limits.TTL_MILLIS_MAX);

        var written = keyspace.apply(Long.MAX_VALUE, Samples.put("r1", 1, "a", "1", forLong));
        var granted = keyspace.apply(
                Long.MAX_VALUE, Samples.write("r2", 1, new DataOperation.GrantLease(Limits.TTL_MILLIS_MAX)));
        keyspace.apply(Long.MAX_VALUE, new Command.Tick(Limits.TIME_MILLIS_MAX));

        assertThat(written.reply().outcome()).isInstanceOf(DataOutcome.Written.class);
        assertThat(granted.reply().outcome()).isInstanceOf(DataOutcome.LeaseAlive.class);
        assertThat(keyspace.view().timeMillis()).isEqualTo(Limits.TIME_MILLIS_MAX);
        assertThat(restored(keyspace).view().digest()).isEqualTo(keyspace.view().digest());
    }

    @Test
    void a_negative_time_in_the_log_counts_as_0() {
        var keyspace = new Keyspace();

        keyspace.apply(Long.MIN_VALUE, Samples.put("r1", 1, "a", "1", Expiry.after(5)));
        keyspace.apply(Long.MIN_VALUE, new Command.Tick(0));

        assertThat(keyspace.view().timeMillis()).isZero();
        assertThat(keyspace.view().get(Samples.at("a")).map(Entry::lifetime)).contains(Lifetime.until(6));
    }

    /** An entry of a few bytes may have an author of 2,048 bytes. */
    @Test
    void the_size_limit_of_an_answer_includes_the_authors_of_its_entries() {
        var author = new Author("i".repeat(1024), "s".repeat(1024));
        var view = view(filled(5_000, author));
        var range = new DataOperation.Range(Namespace.DEFAULT, KeyRange.ALL, Limits.RANGE_ENTRIES_MAX);

        var three = view.evaluate(transaction(Collections.nCopies(3, range)), author, LeasePermissions.OWN);
        var ten = view.evaluate(transaction(Collections.nCopies(10, range)), author, LeasePermissions.OWN);

        assertThat(ReplyCodec.encode(new Reply(three, false)).length)
                .isBetween(11 * 1024 * 1024, 3 * Limits.RANGE_BYTES_MAX + 10_000);
        assertThat(ten)
                .isEqualTo(new Refusal.StepRefused(
                        1, true, 3, new Refusal.QuotaExceeded(1, Refusal.Quota.ANSWER_BYTES, Limits.ANSWER_BYTES_MAX)));
    }

    /** The writes return large previous values. Those whose answers exceed the limit are not applied. */
    @Test
    void writes_beyond_the_answer_limit_of_a_batch_are_refused_and_can_be_retried() {
        var keyspace = new Keyspace();
        var large = Value.of(new byte[1024 * 1024], "a/b");
        var writes = IntStream.range(0, 24)
                .mapToObj(i -> Samples.write(
                        "r" + i,
                        1,
                        new DataOperation.Put(Samples.at("k"), large, Precondition.none(), Expiry.byDefault(), true)))
                .toList();

        var batched =
                (Batched) keyspace.apply(1, new Command.Batch(writes)).reply().outcome();

        var last = batched.replies().get(23).outcome();
        assertThat(batched.replies()).hasSize(24);
        assertThat(last).isInstanceOf(Refusal.QuotaExceeded.class);
        assertThat(ReplyCodec.encode(new Reply(batched, false)).length)
                .isLessThan(Limits.ANSWER_BYTES_MAX + 2 * 1024 * 1024);
        assertThat(keyspace.apply(2, writes.get(23)).reply().outcome()).isInstanceOf(DataOutcome.Written.class);
    }

    @Test
    void namespaces_beyond_the_limit_are_refused() {
        var keyspace = new Keyspace(new Bounds(1, 1_000, 1, 1_000, 1));
        for (int i = 1; i < Limits.NAMESPACES_MAX; i++) {
            keyspace.apply(0, create("n" + i, i));
        }

        var oneMore = keyspace.apply(0, create("one-more", 20_000));
        var joined = keyspace.apply(0, create("n1", 20_001));

        assertThat(oneMore.reply().outcome())
                .isEqualTo(new Refusal.QuotaExceeded(0, Refusal.Quota.NAMESPACES, Limits.NAMESPACES_MAX));
        assertThat(joined.reply().outcome())
                .isEqualTo(new DataOutcome.NamespaceReady(0, false, NamespaceSettings.NONE));
    }

    @Test
    void revocations_beyond_the_limit_are_refused_until_one_is_lifted() {
        var all = IntStream.rangeClosed(1, Limits.REVOCATIONS_MAX)
                .mapToObj(id -> new Revocation(id, TokenSelector.ofId("", "t" + id), Revocation.FOREVER))
                .toList();
        var view =
                view(Space.empty(NamespaceSettings.NONE), Revocations.afterId(Limits.REVOCATIONS_MAX, all), Rules.NONE);
        var revoke = new Administration.RevokeTokens(TokenSelector.ofId("", "one-more"), 0);

        var oneMore = CommandApplier.apply(view, 0, Samples.write("r1", 1, revoke));
        var lifted = CommandApplier.apply(view, 0, Samples.write("r2", 1, new Administration.LiftRevocation(7)));
        var instead = CommandApplier.apply(lifted.view(), 0, Samples.write("r3", 1, revoke));

        assertThat(oneMore.applied().reply().outcome())
                .isEqualTo(new Refusal.QuotaExceeded(1, Refusal.Quota.REVOCATIONS, Limits.REVOCATIONS_MAX));
        assertThat(oneMore.view().revocationCount()).isEqualTo(Limits.REVOCATIONS_MAX);
        assertThat(instead.applied().reply().outcome())
                .isEqualTo(new AdministrationOutcome.TokensRevoked(1, Limits.REVOCATIONS_MAX + 1L));
    }

    /**
     * Clearing allocates only a handful of objects, whatever the number of entries. A million events exceed the limit of the
     * recent commits.
     */
    @Test
    @org.junit.jupiter.api.Tag("long")
    void a_million_entries_are_cleared_in_constant_memory() {
        var view = view(filled(MILLION, Samples.ALICE));
        var clear = Samples.write("r1", 1, new DataOperation.DeleteRange(Namespace.DEFAULT, KeyRange.ALL, false));
        CommandApplier.apply(view, 0, clear);
        long allocatedBefore = allocatedBytes();

        var transition = CommandApplier.apply(view, 0, clear);

        assertThat(allocatedBytes() - allocatedBefore).isLessThan(64 * 1024);
        assertThat(transition.applied().reply().outcome()).isEqualTo(new DataOutcome.RangeDeleted(2, MILLION));
        assertThat(transition.applied().commits().get(0).size()).isEqualTo(MILLION);
        assertThat(transition.view().entryCount()).isZero();
        assertThat(transition.view().bytes()).isZero();
        assertThat(transition.view().recentCommits().oldestRevision()).isEqualTo(3);
    }

    @Test
    void half_of_many_entries_are_deleted_as_a_range() {
        var view = view(filled(MANY, Samples.ALICE));
        var half = new KeyRange("key-", new Key("key-1050000"), null);

        var transition = CommandApplier.apply(
                view, 0, Samples.write("r1", 1, new DataOperation.DeleteRange(Namespace.DEFAULT, half, false)));

        assertThat(transition.applied().reply().outcome()).isEqualTo(new DataOutcome.RangeDeleted(2, MANY / 2));
        assertThat(transition.view().entryCount()).isEqualTo(MANY / 2);
        assertThat(transition.view().bytes()).isEqualTo(view.bytes() / 2);
        assertThat(transition.view().range(Namespace.DEFAULT, half).count()).isZero();
    }

    /** All entries have a deadline. Half of them have this tag and another one, the others have no tags. */
    @Test
    void half_of_many_entries_are_deleted_by_their_tag() {
        var view = view(tagged(MANY));
        var evict = new DataOperation.DeleteTagged(new Tag("even"), Optional.empty(), false);

        var transition = CommandApplier.apply(view, 0, Samples.write("r1", 1, evict));

        assertThat(transition.applied().reply().outcome()).isEqualTo(new DataOutcome.RangeDeleted(2, MANY / 2));
        assertThat(transition.applied().commits().get(0).size()).isEqualTo(MANY / 2);
        assertThat(transition.view().entryCount()).isEqualTo(MANY / 2);
        assertThat(transition.view().memoryBytes()).isEqualTo(view.memoryBytes() - MANY / 2 * (400 + 25 + 2 * 200));
        assertThat(transition.view().state().contents().tagCount()).isZero();
        assertThat(transition.view().range(Namespace.DEFAULT, KeyRange.ALL))
                .allMatch(entry -> entry.tags().isEmpty());
    }

    private static Space tagged(int entries) {
        var value = Value.of(new byte[3], "a/b");
        var space = Space.empty(NamespaceSettings.NONE);
        for (int i = 0; i < entries; i++) {
            var key = new Key("key-" + (1_000_000 + i));
            var tags = i % 2 == 0 ? Tags.of("even", "shop") : Tags.NONE;
            var lifetime = Lifetime.until(1_000 + entries - i);
            space = space.put(new Entry(key, value, 1, 1, 1, Samples.ALICE, 0, lifetime, tags), null);
        }
        return space;
    }

    private static Transaction transaction(List<? extends DataOperation.Step> steps) {
        return new Transaction(List.of(), List.copyOf(steps), List.of());
    }

    private static Command create(String namespace, int time) {
        var create = new DataOperation.CreateNamespace(new Namespace(namespace), Optional.empty(), false);
        return Samples.write("r-" + namespace + "-" + time, time, create);
    }

    private static Space filled(int entries, Author author) {
        var value = Value.of(new byte[3], "a/b");
        var space = Space.empty(NamespaceSettings.NONE);
        for (int i = 0; i < entries; i++) {
            var key = new Key("key-" + (1_000_000 + i));
            space = space.put(new Entry(key, value, 1, 1, 1, author, 0, Lifetime.FOREVER), null);
        }
        return space;
    }

    @Test
    void rules_beyond_the_limit_are_refused_until_one_is_deleted() {
        var keyspace = new Keyspace();
        for (int i = 0; i < Limits.RULES_MAX; i++) {
            keyspace.apply(0, put(keyspace, "rule-" + i));
        }

        var oneMore = keyspace.apply(0, put(keyspace, "one-more"));
        var replaced = keyspace.apply(0, put(keyspace, "rule-7"));
        keyspace.apply(0, byRules(keyspace, new Administration.DeleteRule("rule-7", Precondition.none())));
        var instead = keyspace.apply(0, put(keyspace, "one-more"));

        assertThat(oneMore.reply().outcome())
                .isEqualTo(new Refusal.QuotaExceeded(0, Refusal.Quota.RULES, Limits.RULES_MAX));
        assertThat(replaced.reply().outcome())
                .isEqualTo(new AdministrationOutcome.RulePut(0, Limits.RULES_MAX + 1L, false));
        assertThat(instead.reply().outcome())
                .isEqualTo(new AdministrationOutcome.RulePut(0, Limits.RULES_MAX + 3L, true));
    }

    @Test
    void a_backup_with_rules_beyond_the_limit_is_refused() {
        var keyspace = new Keyspace();
        var all = IntStream.range(0, Limits.RULES_MAX)
                .<BackupRecord>mapToObj(i -> new BackupRecord.Rule(Samples.rule(String.format("rule-%04d", i))))
                .toList();
        var last = List.<BackupRecord>of(new BackupRecord.Rule(Samples.rule("the-last")));
        keyspace.apply(0, Samples.write("r1", 1, new Administration.BeginRestore(1, 0, true)));

        var taken = keyspace.apply(0, Samples.write("r2", 1, new Administration.RestorePart(1, 0, all)));
        var oneMore = keyspace.apply(0, Samples.write("r3", 1, new Administration.RestorePart(1, 1, last)));

        assertThat(taken.reply().outcome()).isEqualTo(new AdministrationOutcome.RestoreUnderWay(0, 1, 1));
        assertThat(oneMore.reply().outcome())
                .isEqualTo(new Refusal.QuotaExceeded(0, Refusal.Quota.RULES, Limits.RULES_MAX));
    }

    /** Otherwise two different sets of rules would have the same revision. */
    @Test
    void a_restore_is_refused_if_the_revision_of_the_rules_has_overtaken_it() {
        var often = Rules.of(5 * PendingRestore.AHEAD, List.of());
        var view = view(Space.empty(NamespaceSettings.NONE), Revocations.NONE, often);
        var record = new BackupRecord.Rule(Samples.rule("staff"));
        var totals = BackupTally.NOTHING.with(record).totals();

        for (var operation : List.of(
                new Administration.BeginRestore(1, 0, true),
                new Administration.RestorePart(1, 0, List.of(record)),
                new Administration.FinishRestore(1, totals))) {
            var origin = Samples.origin("r" + operation.hashCode(), 1).by(often.revision());
            var write = new Command.Write(origin, Command.Write.NO_DEADLINE, operation);
            var transition = CommandApplier.apply(view, 0, write);
            view = transition.view();
            if (operation instanceof Administration.FinishRestore) {
                assertThat(transition.applied().reply().outcome())
                        .isEqualTo(new AdministrationRefusal.RestoreInvalid(
                                1, 1, AdministrationRefusal.RestoreDefect.OVERTAKEN, 1));
            }
        }
        assertThat(view.rules().revision()).isEqualTo(often.revision());
    }

    private static Command.Write put(Keyspace keyspace, String rule) {
        return byRules(keyspace, new Administration.PutRule(Samples.rule(rule), Precondition.none()));
    }

    private static Command.Write byRules(Keyspace keyspace, Operation operation) {
        var rules = keyspace.view().rules().revision();
        var origin = Samples.origin("r" + rules + operation.hashCode(), 1).by(rules);
        return new Command.Write(origin, Command.Write.NO_DEADLINE, operation);
    }

    private static KeyspaceView view(Space space) {
        return view(space, Revocations.NONE, Rules.NONE);
    }

    @Test
    void tokens_and_signing_keys_beyond_the_limits_are_refused() {
        var keyspace = new Keyspace(new Bounds(1, 1_000, 1, 1_000, 1));
        for (int i = 0; i < Limits.SIGNING_KEYS_MAX; i++) {
            keyspace.apply(0, key(i, i));
        }
        for (int i = 0; i < Limits.TOKENS_MAX; i++) {
            keyspace.apply(0, token("t" + i, 100 + i));
        }

        assertThat(keyspace.apply(0, key(Limits.SIGNING_KEYS_MAX, 90_000))
                        .reply()
                        .outcome())
                .isEqualTo(new Refusal.QuotaExceeded(0, Refusal.Quota.SIGNING_KEYS, Limits.SIGNING_KEYS_MAX));
        assertThat(keyspace.apply(0, token("one-more", 99_999)).reply().outcome())
                .isEqualTo(new Refusal.QuotaExceeded(0, Refusal.Quota.TOKENS, Limits.TOKENS_MAX));
        assertThat(keyspace.view().tokenCount()).isEqualTo(Limits.TOKENS_MAX);
    }

    private static Command key(int number, long timeMillis) {
        var before = number == 0 ? Optional.<TokenId>empty() : Optional.of(new TokenId("k" + (number - 1)));
        var add = new Administration.AddSigningKey(new TokenId("k" + number), "public", "sealed", before);
        return Samples.write("k" + number, timeMillis, add);
    }

    private static Command token(String id, long timeMillis) {
        return Samples.write(
                id, timeMillis, new Administration.RecordToken(new TokenId(id), new TokenBearer("ci", List.of()), 60));
    }

    private static KeyspaceView view(Space space, Revocations revocations, Rules rules) {
        return new KeyspaceView(new State(
                Contents.EMPTY.with(Namespace.DEFAULT, space),
                Leases.NONE,
                revocations,
                rules,
                Tokens.NONE,
                RequestMemory.empty(Bounds.STANDARD),
                new RetainedCommits(RecentCommits.startingAt(Bounds.STANDARD, 2)),
                History.NONE,
                1,
                0,
                0,
                Restores.NONE,
                Invalidations.NONE,
                Loans.NONE));
    }

    private static Keyspace restored(Keyspace keyspace) throws IOException {
        var snapshot = new ByteArrayOutputStream();
        keyspace.view().writeTo(snapshot);
        var restored = new Keyspace();
        restored.restore(new ByteArrayInputStream(snapshot.toByteArray()));
        return restored;
    }

    private static long allocatedBytes() {
        var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        return threads.getCurrentThreadAllocatedBytes();
    }
}
