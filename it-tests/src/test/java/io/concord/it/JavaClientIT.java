package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.keys.TokenGroup;
import io.concord.client.Codec;
import io.concord.client.Concord;
import io.concord.client.Entry;
import io.concord.client.HeldLock;
import io.concord.client.Instance;
import io.concord.client.Leader;
import io.concord.client.RefusedException;
import io.concord.client.Tags;
import io.concord.client.Ttl;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java client for the whole store, over HTTP and with the token of a writer. */
@OnEmbeddedHost
@Tag("wide")
class JavaClientIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final EmbeddedHost host;
    private final Concord concord;
    private final Concord other;

    /** New for each test, so that tests do not see each other's entries and locks. */
    private final String name = "java-" + UUID.randomUUID();

    JavaClientIT(EmbeddedHost host) {
        this.host = host;
        this.concord = client();
        this.other = client();
    }

    @AfterEach
    void close() {
        concord.entries().deleteAll(name);
        concord.close();
        other.close();
    }

    private Concord client() {
        return Concord.builder()
                .endpoints(host.endpoint().toString())
                .token(host.token(TokenGroup.WRITER))
                .timeout(TIMEOUT)
                .connect();
    }

    @Test
    void entries_are_written_read_listed_and_deleted() {
        var entries = concord.entries();
        assertThat(entries.putIfAbsent(name + "/a", "1", Ttl.of(TIMEOUT), Tags.of("a", "b")))
                .isTrue();
        var read = other.entries().get(name + "/a").orElseThrow();
        assertThat(read.tags()).containsExactly("a", "b");
        assertThat(read.expires().orElseThrow()).isAfter(Instant.now());
        assertThat(other.entries().list(name).iterator().next().expires()).isPresent();

        assertThat(entries.compareAndSet(name + "/a", read.revision(), "2")).isTrue();
        assertThat(entries.compareAndSet(name + "/a", read.revision(), "3")).isFalse();
        assertThat(entries.increment(name + "/a", 5)).isEqualTo(7);
        assertThat(entries.touch(name + "/a", Ttl.never())).isTrue();
        assertThat(entries.delete(name + "/a", read.revision())).isFalse();
        assertThat(entries.delete(name + "/a")).isTrue();
    }

    @Test
    void a_list_has_all_pages_at_one_revision_with_every_kind_of_value() {
        IntStream.range(0, 1_500)
                .mapToObj(i -> concord.entries().putAsync(name + "/%04d".formatted(i), "value " + i))
                .toList()
                .forEach(put -> assertThat(put).succeedsWithin(TIMEOUT));
        concord.entries().as(Codec.BYTES).put(name + "/x", new byte[] {0, (byte) 0xff});
        var json = Codec.<String>json(text -> text.getBytes(StandardCharsets.UTF_8), String::new);
        var text = "{ \"on\": [true, 1.50],\n  \"name\": \"J\\u00fcrgen\" }\n";
        concord.entries().as(json).put(name + "/y", text);

        var listed = other.entries().list(name + "/").iterator();
        listed.next();
        concord.entries().delete(name + "/1499");
        var last = listed.next();
        int count = 2;
        while (listed.hasNext()) {
            last = listed.next();
            count++;
        }

        assertThat(count).isEqualTo(1_502);
        assertThat(last.value()).isEqualTo(text);
        var bytes = other.entries().as(Codec.BYTES).listAsync(name + "/x").join();
        assertThat(bytes.get(0).value()).containsExactly(0, 0xff);
    }

    @Test
    void a_namespace_is_created_used_and_deleted() {
        assertThat(concord.createNamespace(name)).isTrue();
        concord.namespace(name).put("a key / with #", "1");

        assertThat(other.namespace(name).listAsync("a key").join()).hasSize(1);
        assertThat(concord.deleteNamespace(name)).isTrue();
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> other.namespace(name).get("a"))
                .satisfies(refused -> assertThat(refused.code()).isEqualTo("namespace-not-found"));
    }

    @Test
    void a_transaction_carries_out_one_of_its_branches() {
        for (var owner : List.of("mine", "yours")) {
            var done = concord.transaction()
                    .ifAbsent(name)
                    .put(name, owner, Ttl.of(TIMEOUT), Tags.of("job"))
                    .increment(name + "/count", 1)
                    .orElse(steps -> steps.get(name))
                    .commit();
            assertThat(done.succeeded()).isEqualTo(owner.equals("mine"));
            if (!done.succeeded()) {
                assertThat(done.entry(name)).map(Entry::value).contains("mine");
            }
        }
        var changed = other.transaction()
                .ifPresent(name)
                .ifValue(name, "mine")
                .ifRevision(name + "/none", 0)
                .touch(name, Ttl.never())
                .delete(name + "/none")
                .deleteAll(name + "/c")
                .commit();
        assertThat(changed.succeeded()).isTrue();
        assertThat(other.entries().get(name + "/count")).isEmpty();
    }

    @Test
    void watches_and_observers_receive_changes() {
        var changes = new CopyOnWriteArrayList<String>();
        var copies = new CopyOnWriteArrayList<String>();
        other.watch(
                name,
                change -> changes.add(change.type() + " "
                        + change.previous().map(Entry::value).orElse("")));
        other.entries()
                .observe(
                        name,
                        entries -> copies.add(
                                entries.values().stream().map(Entry::value).collect(Collectors.joining(","))));

        concord.entries().put(name + "/a", "1");
        concord.entries().put(name + "/b", "2", Ttl.of(Duration.ofMillis(500)));

        await().atMost(TIMEOUT).until(() -> changes.size() == 3 && copies.size() == 4);
        assertThat(changes).containsExactly("PUT ", "PUT ", "EXPIRE 2");
        assertThat(copies).containsExactly("", "1", "1,2", "1");
    }

    @Test
    void a_lock_excludes_other_clients_and_guards_writes() {
        HeldLock lock = concord.locks().acquire(name, TIMEOUT);
        assertThat(other.locks().tryAcquire(name)).isEmpty();
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> other.locks().acquire(name, Duration.ofMillis(100)))
                .withMessageContaining("'alice' holds the lock");
        var waiting = other.locks().acquireAsync(name, TIMEOUT);
        var guarded = lock.guard(concord.entries());
        assertThat(guarded.put(name, "one")).isPositive();
        assertThat(guarded.increment(name + "/count", 3)).isEqualTo(3);
        assertThat(guarded.compareAndSet(name, 1, "two")).isFalse();
        assertThat(guarded.deleteAll(name + "/")).isEqualTo(1);

        assertThat(lock.closeAsync().join()).isTrue();

        assertThat(waiting).succeedsWithin(TIMEOUT);
        assertThat(waiting.join().token()).isGreaterThan(lock.token());
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> guarded.put(name, "late"))
                .satisfies(refused -> assertThat(refused.code()).isEqualTo("lock-lost"));
    }

    @Test
    void a_withdrawn_request_does_not_delay_others() {
        var lock = concord.locks().acquire(name, TIMEOUT);
        var withdrawn = concord.locks().acquireAsync(name, TIMEOUT);
        await().atMost(TIMEOUT).until(() -> queue() == 2);

        withdrawn.cancel(true);

        await().atMost(TIMEOUT).until(() -> queue() == 1);
        lock.close();
        assertThat(other.locks().tryAcquire(name)).isPresent();
    }

    private int queue() {
        return concord.entries().listAsync("locks/" + name + "/").join().size();
    }

    @Test
    void locks_are_shared_reentrant_and_limited_in_time() throws Exception {
        var reading = concord.locks().readWriteLock(name).readLock();
        reading.lock();
        assertThat(other.locks().shared().tryAcquire(name))
                .map(HeldLock::isHeld)
                .contains(true);
        assertThat(other.locks().tryAcquire(name)).isEmpty();
        reading.lock();
        reading.unlock();
        reading.unlock();

        var limited = concord.locks().with(Ttl.of(Duration.ofSeconds(2))).acquire(name + ".limited", TIMEOUT);
        limited.extend(Duration.ofSeconds(1));
        assertThat(limited.lost()).succeedsWithin(TIMEOUT);
        assertThat(other.locks().acquire(name + ".limited", TIMEOUT).token()).isGreaterThan(limited.token());
    }

    @Test
    void a_holder_is_notified_when_another_client_releases_its_lock() {
        var lease = concord.leases().grant(Duration.ofSeconds(3));
        var lock = concord.locks().with(Ttl.of(lease)).acquire(name, TIMEOUT);

        other.entries().deleteAll("locks/" + name + "/");

        assertThat(lock.lost()).succeedsWithin(TIMEOUT);
        assertThat(lease.isAlive()).isTrue();
        lease.close();
    }

    @Test
    void a_semaphore_has_as_many_holders_as_permits() {
        concord.semaphores().acquire(name, 2, TIMEOUT);
        concord.semaphores().acquire(name, 2, TIMEOUT);

        assertThat(other.semaphores().tryAcquire(name, 2)).isEmpty();
    }

    @Test
    void the_next_candidate_leads_when_the_leader_withdraws() {
        var leaders = new CopyOnWriteArrayList<Optional<String>>();
        other.elections().observe(name, leader -> leaders.add(leader.map(Leader::value)));
        var first = concord.elections().campaign(name, "first", leadership -> {});
        await().atMost(TIMEOUT).until(() -> leaders.contains(Optional.of("first")));
        other.elections().campaign(name, "second", leadership -> {});
        assertThat(concord.elections().leader(name)).map(Leader::owner).contains("alice");

        first.close();

        await().atMost(TIMEOUT).until(() -> leaders.contains(Optional.of("second")));
    }

    @Test
    void instances_of_a_service_are_found_until_they_end() {
        var instance = new Instance(name, "1", "10.0.0.7", 8080, Map.of("zone", "a"));
        var registration = concord.services().register(instance);

        assertThat(other.services().instances(name)).containsExactly(instance);
        assertThat(other.services().names()).contains(name);
        registration.close();
        await().atMost(TIMEOUT).until(() -> other.services().instances(name).isEmpty());
    }

    /** Compiles the examples of the manual as one program, and runs them one after the other. */
    @Test
    void the_examples_of_the_manual_work(@TempDir Path directory) throws Exception {
        var program = Files.writeString(directory.resolve("Manual.java"), manual());
        var errors = new ByteArrayOutputStream();
        var compiled = ToolProvider.findFirst("javac")
                .orElseThrow()
                .run(
                        new PrintStream(OutputStream.nullOutputStream()),
                        new PrintStream(errors),
                        "-cp",
                        OtherJvm.CLASS_PATH,
                        program.toString());
        assertThat(compiled).as(errors.toString(StandardCharsets.UTF_8)).isZero();

        Supplier<Concord> clients = this::client;
        try (var loader = new URLClassLoader(
                new URL[] {directory.toUri().toURL()}, getClass().getClassLoader())) {
            loader.loadClass("Manual").getMethod("run", Supplier.class).invoke(null, clients);
        } finally {
            List.of(
                            "users/",
                            "report",
                            "jobs/",
                            "claims",
                            "theme",
                            "visits",
                            "flags/",
                            "config/shop/timeout",
                            "config/cart/")
                    .forEach(concord.entries()::deleteAll);
        }
    }

    private static String manual() throws IOException {
        var examples = new StringBuilder();
        for (var document : List.of("docs/start/java-client.md", "docs/coordination/coordination.md")) {
            for (var example : Examples.of(document, "java")) {
                // The first example connects by itself.
                examples.append(
                        example.contains("Concord.connect()")
                                ? example.replace("Concord.connect()", "clients.get()")
                                : "try (var concord = clients.get()) {" + example + "}");
            }
        }
        return """
                import io.concord.client.*;
                import java.time.Duration;
                import java.util.*;
                import java.util.function.Supplier;

                public class Manual {
                    public static void run(Supplier<Concord> clients) throws Exception {
                        %s
                    }
                }
                """.formatted(examples);
    }
}
