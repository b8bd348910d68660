package io.concord.server.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.concord.core.access.Identity;
import io.concord.core.access.Permission;
import io.concord.core.access.Role;
import io.concord.core.access.Verb;
import io.concord.core.command.Administration;
import io.concord.core.command.Command;
import io.concord.core.command.LeasePermissions;
import io.concord.core.command.Origin;
import io.concord.core.model.Author;
import io.concord.core.model.Comparison;
import io.concord.core.model.EntryName;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.RequestId;
import io.concord.core.model.Token;
import io.concord.core.model.TokenSelector;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Operation;
import io.concord.core.operation.Refusal;
import io.concord.core.operation.Reply;
import io.concord.core.operation.Transaction;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.state.KeyspaceView;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.assertj.core.api.ThrowableAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The content of commands, and the permissions and limits for them. */
class StoreServiceTest {
    private static final List<Permission> EVERYTHING = List.of(Permission.everything(Verb.READ));
    private static final int VALUE_BYTES_MAX = 10;
    private static final EntryName K = new EntryName(Namespace.DEFAULT, new Key("k"));
    private static final Operation DELETE = new DataOperation.Delete(K, Precondition.none(), false);
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    private final MemoryLog log = new MemoryLog();
    private long usedBytes;
    private final StoreService entries = new StoreService(
            log,
            Clock.fixed(NOW, ZoneOffset.UTC),
            new StoreLimits(VALUE_BYTES_MAX, 3, 200, 7),
            new MemoryGuard(() -> usedBytes, () -> 1000));

    @Test
    void a_command_carries_its_author_its_request_id_and_the_time() {
        entries.write(request(Role.WRITER), put(1));

        var put = (Command.Write) log.appended().get(0);
        assertThat(put.origin().author()).isEqualTo(new Author("https://issuer.example", "alice"));
        assertThat(put.origin().requestId()).isEqualTo(new RequestId("r-1"));
        assertThat(put.timeMillis()).isEqualTo(NOW.toEpochMilli());
    }

    @Test
    void a_command_has_the_permissions_of_its_author_for_leases() {
        entries.write(request(Role.WRITER), put(1));
        entries.write(request(Role.ADMIN), put(1));
        entries.write(request(Role.WRITER), new DataOperation.GrantLease(1_000));

        assertThat(log.appended())
                .extracting(command -> ((Command.Write) command).origin().leases())
                .containsExactly(LeasePermissions.OWN, new LeasePermissions(true, 0), new LeasePermissions(false, 7));
    }

    @Test
    void a_value_above_the_limit_is_refused_with_its_size_and_the_limit() {
        assertThat(entries.write(request(Role.WRITER), put(VALUE_BYTES_MAX))).isCompleted();

        var failure = failure(entries.write(request(Role.WRITER), put(VALUE_BYTES_MAX + 1)));

        assertThat(failure.code()).isEqualTo(ErrorCode.TOO_LARGE);
        assertThat(failure).hasMessage("value of 'k' is 11 bytes; the limit is 10 (concord.limits.value-bytes-max)");
        assertThat(log.appended()).hasSize(1);
    }

    @Test
    void a_command_expires_soon_after_the_caller_has_stopped_waiting() {
        entries.write(request(Role.WRITER), put(1));

        var write = (Command.Write) log.appended().get(0);
        assertThat(write.origin().firstMillis()).isEqualTo(MemoryLog.TIME_MILLIS);
        assertThat(write.deadlineMillis()).isBetween(MemoryLog.TIME_MILLIS + 2_000, MemoryLog.TIME_MILLIS + 3_000);
    }

    @Test
    void a_write_that_is_resent_after_a_recall_keeps_its_deadline() {
        var recalling = new MemoryLog() {
            @Override
            public CompletionStage<Reply> append(Command command, Deadline deadline) {
                if (!appended().isEmpty()) {
                    return super.append(command, deadline);
                }
                appended().add(command);
                pass(60_000);
                return CompletableFuture.completedFuture(Reply.first(new Refusal.Recalling(0)));
            }
        };
        var service = new StoreService(
                recalling,
                Clock.fixed(NOW, ZoneOffset.UTC),
                new StoreLimits(VALUE_BYTES_MAX, 3, 200, 7),
                new MemoryGuard(() -> 0, () -> 1000));

        service.write(request(Role.WRITER), put(1))
                .handle((reply, failure) -> true)
                .toCompletableFuture()
                .join();

        assertThat(recalling.appended())
                .hasSize(3)
                .endsWith(recalling.appended().get(0));
        assertThat(recalling.localView().revision()).isZero();
    }

    @Test
    void a_command_expires_at_the_time_that_the_caller_names_and_not_later() {
        var deadline = Deadline.in(Duration.ofSeconds(1));
        write(deadline.notAfter(NOW.plusMillis(300), NOW));
        write(deadline.notAfter(NOW.plusSeconds(60), NOW));
        write(deadline.notAfter(Instant.MAX, NOW));

        assertThat(log.appended())
                .extracting(command -> ((Command.Write) command).deadlineMillis() - MemoryLog.TIME_MILLIS)
                .satisfiesExactly(
                        first -> assertThat(first).isEqualTo(300),
                        second -> assertThat(second).isBetween(2_000L, 3_000L),
                        third -> assertThat(third).isBetween(2_000L, 3_000L));
    }

    private void write(Deadline deadline) {
        entries.write(new WriteContext(caller(Role.WRITER), new RequestId("r-1"), deadline), put(1));
    }

    /** An earlier timestamp would be too old, and the state machine would refuse the write as late. */
    @Test
    void a_node_catches_up_before_it_stamps_a_write() {
        var late = new MemoryLog() {
            private boolean caughtUp;

            @Override
            public CompletionStage<KeyspaceView> linearizableView(Deadline deadline) {
                caughtUp = true;
                return super.linearizableView(deadline);
            }

            @Override
            public long clusterTimeMillis() {
                return caughtUp ? TIME_MILLIS : 0;
            }

            @Override
            public boolean knowsClusterTime() {
                return caughtUp;
            }
        };

        var reply = service(late).write(request(Role.WRITER), put(1));

        assertThat(reply.toCompletableFuture().join().outcome()).isInstanceOf(DataOutcome.Written.class);
        assertThat(late.appended()).hasSize(1);
    }

    /** Waiting would block the thread that delivers the answer, and enough such writes would block all of these threads. */
    @Test
    void a_forbidden_write_blocks_no_thread_while_the_node_catches_up() {
        var reads = new ArrayDeque<CompletableFuture<KeyspaceView>>();
        var late = new MemoryLog() {
            @Override
            public CompletionStage<KeyspaceView> linearizableView(Deadline deadline) {
                reads.add(new CompletableFuture<>());
                return reads.getLast();
            }

            @Override
            public boolean knowsClusterTime() {
                return false;
            }
        };

        var reply = service(late).write(request(Role.READER), put(1));
        while (!reads.isEmpty()) {
            var read = reads.remove();
            assertThat(CompletableFuture.runAsync(() -> read.complete(late.localView())))
                    .succeedsWithin(Duration.ofSeconds(30));
        }

        assertThat(failure(reply).code()).isEqualTo(ErrorCode.FORBIDDEN);
        assertThat(late.appended()).isEmpty();
    }

    @Test
    void a_transaction_above_a_limit_is_refused_before_it_reaches_the_log() {
        var steps = List.<DataOperation.Step>of(new DataOperation.Get(K), new DataOperation.Get(K));
        var tooMany = new Transaction(List.of(), steps, steps);
        var tooLarge = new Transaction(
                List.of(new Comparison.Content(K, Comparison.Relation.EQUAL, Value.of(new byte[200], "a/b"))),
                List.of(),
                List.of());

        assertThat(failure(entries.write(request(Role.WRITER), tooMany)))
                .hasMessage("transaction has 4 operations, comparisons included; the limit is 3"
                        + " (concord.limits.transaction-operations-max)");
        assertThat(failure(entries.write(request(Role.WRITER), tooLarge)))
                .hasMessageContaining("the limit is 200 (concord.limits.transaction-bytes-max)");
        assertThat(log.appended()).isEmpty();
    }

    @Test
    void a_full_store_refuses_puts_and_accepts_deletes() {
        usedBytes = 1001;

        var refused = failure(entries.write(request(Role.WRITER), put(1)));

        assertThat(refused.code()).isEqualTo(ErrorCode.STORAGE_FULL);
        assertThat(refused).hasMessageContaining("1001").hasMessageContaining("concord.limits.heap-percent-max");
        assertThat(entries.write(request(Role.WRITER), DELETE)).isCompleted();
        assertThatCode(() -> entries.readStale(caller(Role.WRITER), EVERYTHING)).doesNotThrowAnyException();
        usedBytes = 1000;
        assertThat(entries.write(request(Role.WRITER), put(1))).isCompleted();
    }

    @Test
    void a_stale_read_that_finds_nothing_is_unavailable_while_log_entries_are_undecided() {
        entries.write(request(Role.WRITER), put(1));
        var missing = new EntryName(Namespace.DEFAULT, new Key("missing"));
        assertThatCode(() -> staleRead(missing)).doesNotThrowAnyException();
        assertThatCode(() -> staleRead("missing/")).doesNotThrowAnyException();

        log.undecidedEntries(37);

        assertThatCode(() -> staleRead(K)).doesNotThrowAnyException();
        assertThatCode(() -> staleRead(K.key().text())).doesNotThrowAnyException();
        for (var refused : List.of(failure(() -> staleRead(missing)), failure(() -> staleRead("missing/")))) {
            assertThat(refused.code()).isEqualTo(ErrorCode.UNAVAILABLE);
            assertThat(refused).hasMessageContaining("37 log entries").hasMessageContaining("concord backup salvage");
        }
    }

    private void staleRead(EntryName at) {
        entries.readStale(caller(Role.READER), List.of(Permission.of(Verb.READ, at)));
    }

    private void staleRead(String prefix) {
        entries.readStale(
                caller(Role.READER), List.of(Permission.of(Verb.READ, Namespace.DEFAULT, KeyRange.prefix(prefix))));
    }

    @ParameterizedTest
    @EnumSource
    void every_role_can_read_and_only_a_reader_cannot_write(Role role) {
        assertThatCode(() -> entries.readStale(caller(role), EVERYTHING)).doesNotThrowAnyException();
        assertThatCode(() -> entries.read(caller(role), EVERYTHING, Deadline.in(Duration.ofSeconds(1))))
                .doesNotThrowAnyException();

        if (role == Role.READER) {
            assertThat(failure(entries.write(request(role), put(1))).code()).isEqualTo(ErrorCode.FORBIDDEN);
            assertThat(failure(entries.write(request(role), DELETE)).code()).isEqualTo(ErrorCode.FORBIDDEN);
            assertThat(log.appended()).isEmpty();
        } else {
            assertThat(entries.write(request(role), DELETE)).isCompleted();
        }
    }

    @Test
    void a_refusal_names_the_groups_that_have_the_permission() {
        var nobody = new Caller(new Author("https://issuer.example", "mallory"), Role.ofGroups(List.of("users")));

        assertThat(failure(() -> entries.readStale(nobody, EVERYTHING)))
                .hasMessageContaining("mallory")
                .hasMessageContaining("concord-reader, concord-writer, concord-admin");
    }

    @Test
    void a_command_carries_the_token_of_its_caller() {
        entries.write(new WriteContext(bearer(), new RequestId("r-1"), Deadline.in(Duration.ofSeconds(1))), put(1));

        assertThat(((Command.Write) log.appended().get(0)).origin().token()).isEqualTo(bearer().token());
    }

    /** The rules change after the decision and before the log. */
    @Test
    void a_write_is_submitted_again_with_the_same_id_and_time_if_the_rules_change() {
        var changing = new ChangingLog(log, List.of("a**,k**", "k**"));
        var service = service(changing);
        changing.change("k**");

        var reply = service.write(staff("r-1"), put(1)).toCompletableFuture().join();

        assertThat(reply.outcome()).isInstanceOf(DataOutcome.Written.class);
        var writes = log.appended().stream()
                .filter(command -> ((Command.Write) command).operation() instanceof DataOperation.Put)
                .map(command -> ((Command.Write) command).origin())
                .toList();
        assertThat(writes).extracting(Origin::rulesRevision).containsExactly(1L, 2L, 3L);
        assertThat(writes.get(2)).isEqualTo(writes.get(0).by(3));
    }

    @Test
    void a_write_is_refused_if_the_rules_change_and_forbid_it() {
        var changing = new ChangingLog(log, List.of("a**"));
        var service = service(changing);
        changing.change("k**");

        var stage = service.write(staff("r-1"), put(1)).toCompletableFuture();

        assertThat(stage).isCompletedExceptionally();
        assertThat(failure(service.write(staff("r-1"), put(1))).code()).isEqualTo(ErrorCode.FORBIDDEN);
        assertThat(log.localView().get(K)).isEmpty();
    }

    /** The first attempt was carried out, but its leader was lost before it answered. */
    @Test
    void a_write_carried_out_before_new_rules_forbid_it_is_indeterminate_and_not_refused() {
        var changing = ChangingLog.losingLeaders(log, List.of("a**"));
        changing.change("k**");

        var reply = service(changing).write(staff("r-1"), put(1));

        assertThat(failure(reply).code()).isEqualTo(ErrorCode.TIMEOUT);
    }

    @Test
    void a_write_that_only_newer_rules_allow_is_refused_if_the_newer_view_revokes_its_token() {
        var behind = new MemoryLog() {
            @Override
            public CompletionStage<KeyspaceView> linearizableView(Deadline deadline) {
                new ChangingLog(this, List.of()).change("k**");
                revokeBearer(this);
                return super.linearizableView(deadline);
            }
        };

        var reply = service(behind).write(staffWithToken(), put(1));

        assertThat(putsIn(behind)).isZero();
        assertThat(failure(reply).code()).isEqualTo(ErrorCode.TOKEN_REVOKED);
    }

    @Test
    void a_write_is_not_submitted_again_under_new_rules_if_its_token_was_revoked_meanwhile() {
        var revoking = new MemoryLog() {
            @Override
            public CompletionStage<KeyspaceView> linearizableView(Deadline deadline) {
                revokeBearer(this);
                return super.linearizableView(deadline);
            }
        };
        var changing = new ChangingLog(revoking, List.of("a**,k**"));
        changing.change("k**");

        var reply = service(changing).write(staffWithToken(), put(1));

        assertThat(putsIn(revoking)).isOne();
        assertThat(failure(reply).code()).isEqualTo(ErrorCode.TOKEN_REVOKED);
    }

    private static WriteContext staffWithToken() {
        var staff = staff("r-2");
        var caller = new Caller(staff.caller().identity(), bearer().token(), Optional.empty());
        return new WriteContext(caller, staff.requestId(), staff.deadline());
    }

    private static void revokeBearer(MemoryLog log) {
        var token = TokenSelector.ofId("https://issuer.example", "t-1");
        var revocation = new Administration.RevokeTokens(token, NOW.toEpochMilli() + 60_000);
        assertThat(service(log).write(request(Role.ADMIN), revocation)).isCompleted();
    }

    private static long putsIn(MemoryLog log) {
        return log.appended().stream()
                .filter(command -> ((Command.Write) command).operation() instanceof DataOperation.Put)
                .count();
    }

    /** An outcome is repeated only to a caller that still has the permission. */
    @Test
    void a_retry_is_decided_by_the_current_rules() {
        var changing = new ChangingLog(log, List.of());
        var service = service(changing);
        changing.change("k**");
        service.write(staff("r-1"), put(1)).toCompletableFuture().join();
        changing.change("a**");

        assertThat(failure(service.write(staff("r-1"), put(1))).code()).isEqualTo(ErrorCode.FORBIDDEN);

        changing.change("k**");
        assertThat(service.write(staff("r-1"), put(1))
                        .toCompletableFuture()
                        .join()
                        .replayed())
                .isTrue();
    }

    @Test
    void an_outcome_that_reveals_contents_needs_permission_to_read_everything() {
        var changing = new ChangingLog(log, List.of());
        var service = service(changing);
        changing.change("k**");
        var deadline = Deadline.in(Duration.ofSeconds(1));
        service.write(staff("plain"), put(1)).toCompletableFuture().join();
        service.write(staff("content"), new DataOperation.Increment(K, 1, 0, Expiry.never()))
                .toCompletableFuture()
                .join();

        assertThat(service.outcomeOf(staff("x").caller(), new RequestId("plain"), deadline)
                        .toCompletableFuture()
                        .join())
                .isPresent();
        assertThat(service.outcomeOf(staff("x").caller(), new RequestId("content"), deadline)
                        .toCompletableFuture())
                .isCompletedExceptionally();
    }

    @Test
    void a_node_that_loads_a_snapshot_does_not_take_the_store_for_empty() {
        log.unload();

        var failure = failure(entries.write(request(Role.WRITER), put(1)));

        assertThat(failure.code()).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(log.appended()).isEmpty();
    }

    private static StoreService service(ReplicatedLog over) {
        return new StoreService(
                over,
                Clock.fixed(NOW, ZoneOffset.UTC),
                new StoreLimits(VALUE_BYTES_MAX, 3, 200),
                new MemoryGuard(() -> 0, () -> 1000));
    }

    private static WriteContext staff(String requestId) {
        var identity = Identity.of(new Author("https://issuer.example", "alice"), List.of("staff"));
        return new WriteContext(
                new Caller(identity, Optional.empty(), Optional.empty()),
                new RequestId(requestId),
                Deadline.in(Duration.ofSeconds(1)));
    }

    private static Caller bearer() {
        var token = Optional.of(new Token("t-1", 1_000));
        return new Caller(new Author("https://issuer.example", "alice"), token, Set.of(Role.ADMIN), Optional.empty());
    }

    private static WriteContext request(Role role) {
        return new WriteContext(caller(role), new RequestId("r-1"), Deadline.in(Duration.ofSeconds(1)));
    }

    private static DataOperation.Put put(int bytes) {
        return new DataOperation.Put(
                K, Value.of(new byte[bytes], "text/plain"), Precondition.none(), Expiry.byDefault(), false);
    }

    private static Caller caller(Role role) {
        return new Caller(new Author("https://issuer.example", "alice"), Set.of(role));
    }

    private static RequestFailure failure(CompletionStage<?> stage) {
        var failure = catchThrowableOfType(
                CompletionException.class, () -> stage.toCompletableFuture().join());
        return (RequestFailure) Objects.requireNonNull(failure.getCause());
    }

    private static RequestFailure failure(ThrowableAssert.ThrowingCallable call) {
        return catchThrowableOfType(RequestFailure.class, call);
    }
}
