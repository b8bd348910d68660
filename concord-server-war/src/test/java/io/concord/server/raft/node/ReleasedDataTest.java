package io.concord.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.concord.core.access.Grant;
import io.concord.core.access.Grantee;
import io.concord.core.access.KeyPattern;
import io.concord.core.access.NamespacePattern;
import io.concord.core.access.Rule;
import io.concord.core.access.StoredRule;
import io.concord.core.access.Verb;
import io.concord.core.command.AdministrationOutcome;
import io.concord.core.model.Author;
import io.concord.core.model.Entry;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Lifetime;
import io.concord.core.model.Namespace;
import io.concord.core.model.NamespaceSettings;
import io.concord.core.model.RequestId;
import io.concord.core.model.Tags;
import io.concord.core.model.TokenSelector;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Outcome;
import io.concord.core.state.KeyspaceView;
import io.concord.core.state.NamespaceSummary;
import io.concord.core.state.Revocation;
import io.concord.core.state.StoredLease;
import io.concord.core.token.IssuedToken;
import io.concord.core.token.SigningKey;
import io.concord.core.token.TokenBearer;
import io.concord.core.token.TokenId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * A node reads everything in a data directory of a release: a snapshot and the log after it. The data in {@code
 * released/node.zip} was written once and is never generated again.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleasedDataTest {
    private static final Path DATA = Path.of("src", "test", "resources", "released", "node.zip");
    private static final Author ALICE = new Author("https://issuer.example", "alice");
    private static final Namespace CONFIG = new Namespace("config");

    /** The time of the first request. Each later request came a millisecond after the one before. */
    private static final long FIRST_MILLIS = 1_798_761_600_001L;

    private static final long TOKENS_CREATED_MILLIS = 1_798_761_600_000L;
    private static final long TOKENS_EXPIRE_MILLIS = 1_830_384_000_000L;

    private static final List<Grant> GRANTS = List.of(
            new Grant(
                    new NamespacePattern("shop"),
                    new KeyPattern("tenants/{claim:tenant_id}/**"),
                    Set.of(Verb.READ, Verb.WRITE, Verb.WATCH)),
            new Grant(NamespacePattern.ALL, KeyPattern.ALL, Set.of(Verb.ADMIN)));

    private final NodeCluster cluster = new NodeCluster("released-data-test", 1);

    @BeforeAll
    void start_with_the_data_of_the_release() throws IOException {
        var directory = Files.createDirectories(cluster.config("n1").dataDir().resolve("raft"));
        try (var zip = new ZipInputStream(Files.newInputStream(DATA))) {
            for (var file = zip.getNextEntry(); file != null; file = zip.getNextEntry()) {
                Files.copy(zip, directory.resolve(file.getName()));
            }
        }
        cluster.start("n1");
        cluster.leader();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void entries_have_their_values_revisions_lifetimes_and_tags() {
        assertThat(view().range(CONFIG, KeyRange.ALL))
                .containsExactly(new Entry(
                        new Key("limit"),
                        Value.of(new byte[] {0, 1, -1}, "application/octet-stream"),
                        5,
                        5,
                        1,
                        ALICE,
                        writtenBy(8),
                        Lifetime.until(315_360_001_529L)));
        assertThat(view().range(Namespace.DEFAULT, KeyRange.ALL))
                .containsExactly(
                        entry("basket", "empty", 9, 9, 16, Lifetime.ofLease(2), Tags.of("shop")),
                        entry("greeting", "hello again", 1, 6, 13, Lifetime.FOREVER, Tags.NONE),
                        entry("hits", "42", 7, 7, 14, Lifetime.FOREVER, Tags.NONE),
                        entry(
                                "product/7",
                                "red shoes",
                                3,
                                3,
                                6,
                                Lifetime.until(946_080_001_513L),
                                Tags.of("shop", "é")),
                        entry("session", "of alice", 2, 2, 5, Lifetime.ofLease(1), Tags.NONE));
        assertThat(view().revision()).isEqualTo(9);
    }

    @Test
    void namespaces_have_their_settings() {
        assertThat(view().namespaces())
                .extracting(NamespaceSummary::namespace, NamespaceSummary::settings)
                .containsExactly(
                        tuple(CONFIG, new NamespaceSettings(315_360_000_000L, 1_000, 1L << 33)),
                        tuple(Namespace.DEFAULT, NamespaceSettings.NONE));
    }

    @Test
    void leases_have_their_owners_and_deadlines() {
        assertThat(view().leases())
                .containsExactly(
                        new StoredLease(1, 1_576_800_000_000L, 1_576_800_001_473L, ALICE),
                        new StoredLease(2, 630_720_000_000L, 630_720_001_478L, ALICE));
    }

    @Test
    void rules_are_in_force() {
        assertThat(view().rules())
                .containsExactly(new StoredRule(rule("others"), 2), new StoredRule(rule("tenants"), 1));
    }

    @Test
    void tokens_and_the_key_that_signs_them_are_known() {
        assertThat(view().tokens())
                .containsExactly(
                        new IssuedToken(
                                new TokenId("t1"),
                                new TokenBearer("ci", List.of("builders")),
                                new TokenId("k1"),
                                ALICE,
                                TOKENS_CREATED_MILLIS,
                                TOKENS_EXPIRE_MILLIS,
                                31_622_701_564L,
                                Optional.of(new IssuedToken.Revoked(2, ALICE, writtenBy(19)))),
                        new IssuedToken(
                                new TokenId("t2"),
                                new TokenBearer("é", List.of(), GRANTS),
                                new TokenId("k1"),
                                ALICE,
                                TOKENS_CREATED_MILLIS,
                                TOKENS_EXPIRE_MILLIS,
                                31_622_701_714L,
                                Optional.empty()));
        assertThat(view().signingKeys())
                .containsExactly(new SigningKey(
                        new TokenId("k1"), "public-1", "sealed-1", ALICE, writtenBy(10), 0, 31_622_701_714L));
    }

    @Test
    void revocations_are_in_force() {
        assertThat(view().revocations())
                .containsExactly(
                        new Revocation(
                                1,
                                new TokenSelector("https://issuer.example", "", "bob", writtenBy(12)),
                                Revocation.FOREVER),
                        new Revocation(2, TokenSelector.ofId(IssuedToken.ISSUER, "t1"), 31_622_701_564L));
    }

    @Test
    void requests_are_remembered_with_their_outcomes() {
        assertThat(outcome(1))
                .contains(new DataOutcome.NamespaceReady(
                        0, true, new NamespaceSettings(315_360_000_000L, 1_000, 1L << 33)));
        assertThat(outcome(4)).contains(new DataOutcome.Written(1, 1, 1, Optional.empty()));
        assertThat(outcome(13)).contains(new DataOutcome.Written(6, 1, 2, Optional.empty()));
        assertThat(outcome(14)).contains(new DataOutcome.Incremented(7, 7, 1, 42));
        assertThat(outcome(15)).contains(new DataOutcome.RangeDeleted(8, 1));
        assertThat(outcome(19)).contains(new AdministrationOutcome.TokensRevoked(9, 2));
        assertThat(view().requestsRemembered()).isEqualTo(19);
    }

    private KeyspaceView view() {
        return NodeCluster.view(cluster.node("n1"));
    }

    private Optional<Outcome> outcome(int request) {
        return view().outcomeOf(ALICE, new RequestId("r" + request));
    }

    private static long writtenBy(int request) {
        return FIRST_MILLIS + request - 1;
    }

    /** @param request the number of the request that last wrote the entry */
    private static Entry entry(
            String key, String value, long created, long revision, int request, Lifetime lifetime, Tags tags) {
        return new Entry(
                new Key(key),
                Value.of(value.getBytes(StandardCharsets.UTF_8), "text/plain"),
                created,
                revision,
                // No entry was written more than twice.
                created == revision ? 1 : 2,
                ALICE,
                writtenBy(request),
                lifetime,
                tags);
    }

    private static Rule rule(String name) {
        return new Rule(
                name,
                List.of(
                        new Grantee.Group("staff"),
                        new Grantee.Subject(ALICE.issuer(), "alice"),
                        Grantee.Anybody.INSTANCE),
                GRANTS);
    }
}
