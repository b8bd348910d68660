package io.concord.core.protocol.readable;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.Seeds;
import io.concord.core.format.Utf8;
import io.concord.core.model.Value;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.Currency;
import java.util.Date;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@SuppressWarnings({"serial", "JdkObsolete", "JavaUtilDate", "unused"}) // Applications store such classes.
class ReadableTest {
    private static final String TAGGED = "application/vnd.concord.value";

    record Account(String name, String password, Object more) implements Serializable {}

    record Setting(String name, String value) implements Serializable {}

    static class WithoutFields implements Serializable {
        int count = 7;
        String label = "tea";

        private void writeObject(ObjectOutputStream out) throws IOException {
            out.writeInt(count);
            out.writeObject(label);
        }
    }

    static Stream<Object> jdkValues() {
        var time = ZonedDateTime.parse("2026-03-01T10:15:30.5+01:00[Europe/Oslo]");
        var list = List.of(1, 2);
        var map = Map.of(1, 2);
        return Stream.of(
                true,
                'x',
                (byte) -1,
                (short) 2,
                4711L,
                1.5f,
                19.99,
                "größe € 😀",
                new BigDecimal("-19.90"),
                BigDecimal.ZERO,
                new UUID(1, 2),
                TimeUnit.DAYS,
                Locale.GERMANY,
                Currency.getInstance("EUR"),
                URI.create("urn:tea"),
                time,
                time.withFixedOffsetZone(),
                time.toInstant(),
                time.toLocalDate(),
                time.toLocalDateTime(),
                time.toOffsetDateTime(),
                time.toOffsetDateTime().toOffsetTime(),
                time.getZone(),
                ZoneOffset.ofTotalSeconds(61),
                LocalTime.NOON,
                Year.of(2026),
                YearMonth.from(time),
                MonthDay.from(time),
                Period.ofDays(3),
                Duration.ofMillis(1500),
                list,
                map,
                Arrays.asList(1, 2),
                new ArrayList<>(list),
                new LinkedList<>(list),
                new java.util.Vector<>(list),
                new ArrayDeque<>(list),
                new TreeSet<>(list),
                new LinkedHashSet<>(list),
                new LinkedHashMap<>(map),
                new TreeMap<>(map),
                new ConcurrentHashMap<>(map),
                new java.util.Hashtable<>(map),
                EnumSet.of(TimeUnit.DAYS),
                Collections.unmodifiableList(new ArrayList<>(list)),
                Collections.synchronizedMap(map),
                Collections.emptyList(),
                Collections.singleton(1),
                Collections.singletonMap(1, 2));
    }

    @ParameterizedTest
    @MethodSource("jdkValues")
    void a_value_of_the_jdk_reads_as_it_prints(Object value) throws IOException {
        assertThat(ReadableValue.of(Value.of(stored(value), TAGGED)).line(200)).isEqualTo(value.toString());
    }

    @Test
    void dates_arrays_cycles_and_custom_forms_are_readable() throws IOException {
        var list = new ArrayList<Object>(List.of(
                new Date(0),
                new java.sql.Timestamp(1500),
                new int[] {1},
                new byte[] {10},
                new byte[99],
                new WithoutFields()));
        list.add(list);

        assertThat(shown(stored(list), TAGGED))
                .isEqualTo(
                        "[1970-01-01T00:00:00Z, 1970-01-01T00:00:01.500Z, [1], 0x0a, (99 bytes), WithoutFields{\"tea\"}, (cycle)]");
    }

    @Test
    void secrets_are_hidden_by_their_name_or_their_look() throws IOException {
        var more = List.of(
                Map.of("API_KEY", "hunter2"),
                new Setting("db.secret", "hunter2"),
                "postgres://sa:hunter2@db",
                "{\"token\": \"hunter2\"}",
                "$2a$10$hunter2");

        assertThat(shown(stored(new Account("alice", "hunter2", more)), TAGGED))
                .doesNotContain("hunter2")
                .endsWith("name=\"alice\", password=(hidden)}");
        assertThat(shown("{\"ids\":[1,\"a\"],\"pwd\":7}".getBytes(StandardCharsets.UTF_8), "application/json"))
                .isEqualTo("{ids=[1, \"a\"], pwd=(hidden)}");
    }

    @Test
    void deep_wide_and_repeated_parts_are_cut() throws IOException {
        for (int depth : new int[] {60, 150}) {
            Object doubled = "茶".repeat(70_000);
            for (int i = 0; i < depth; i++) {
                doubled = new Object[] {doubled, doubled};
            }
            assertThat(shown(stored(doubled), TAGGED)).startsWith("[[[").contains("…");
        }
        assertThat(shown(stored(new int[220_000]), TAGGED)).endsWith("0, …]");
        assertThat(shown(
                        stored(new Account(
                                "alice",
                                "",
                                Collections.nCopies(500, "茶".repeat(3000)).toArray())),
                        TAGGED))
                .contains("alice");
        assertThat(shown("[".repeat(100_000).getBytes(StandardCharsets.UTF_8), "application/json"))
                .endsWith("…");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            l:4711                          | 4711                | "4711"
            s:a (b                          | a (b                | a (b
            q:(l:4711,s:EUR)                | (4711, "EUR")       | 4711,EUR
            a:(s:v2,q:(d:0x1.8p1,0:))       | ["v2", (3.0, null)] | (3.0, null)
            r:a.Shop$Id(e:a.Color:RED,s:~,) | Id(RED, ",")        | RED,","
            p:(s:a,o:(i:1))                 | {"a"=Optional(1)}   | {a=Optional(1)}
            j:broken                        | j:broken            | j:broken
            config/url                      | config/url          | config/url
            """)
    void a_key_reads_as_people_write_it(String stored, String text, String typed) {
        var key = ReadableKey.of(stored);

        assertThat(key.text()).isEqualTo(text);
        assertThat(key.isTypedAs(typed)).isTrue();
        assertThat(key.isTypedAs("471")).isFalse();
    }

    @Test
    void a_whole_word_displaces_earlier_partial_matches() {
        var matches = new Matches<String>(
                EntryQuery.decode(new EntryQuery("42", "", "", 2).encoded()).orElseThrow());

        Stream.of("l:1042", "l:142", "l:242", "l:3", "l:42")
                .forEach(key -> matches.offer(key, ReadableKey.of(key), List.of()));

        assertThat(matches.best()).containsExactly("l:42", "l:1042");
        assertThat(matches.hasMore()).isTrue();
    }

    @Test
    void a_search_finds_a_composed_key_as_an_eviction_accepts_it() {
        var matches = new Matches<String>(new EntryQuery("4711,EUR", "", "", 10));

        Stream.of("q:(l:4711,s:USD)", "q:(l:4711,s:EUR)", "l:4711")
                .forEach(key -> matches.offer(key, ReadableKey.of(key), List.of()));

        assertThat(matches.best()).containsExactly("q:(l:4711,s:EUR)");
    }

    @Test
    @Tag("random")
    void damaged_bytes_give_bounded_text() throws IOException {
        var samples = new ArrayList<byte[]>();
        for (var value : jdkValues().toList()) {
            samples.add(stored(new Account("alice", "", List.of(value, new WithoutFields(), value))));
        }
        Seeds.all().forEach(seed -> {
            var random = new Random(seed);
            for (var sample : samples) {
                var bytes = Arrays.copyOf(sample, sample.length - (random.nextInt(9) == 0 ? random.nextInt(99) : 0));
                for (int left = random.nextInt(1, 4); left > 0; left--) {
                    bytes[random.nextInt(bytes.length)] =
                            (byte) (random.nextBoolean() ? random.nextInt() : 0x70 + random.nextInt(15));
                }
                var key = ReadableKey.of(
                        "j:" + Base64.getUrlEncoder().encodeToString(Arrays.copyOfRange(bytes, 1, bytes.length)));

                assertThat(Utf8.firstLoneSurrogate(key.text() + shown(bytes, TAGGED)))
                        .as("seed %d", seed)
                        .isNegative();
            }
        });
    }

    /** Also checks that the excerpt is small, and reaches a member unchanged. */
    private static String shown(byte[] bytes, String contentType) {
        var excerpt = Excerpt.of(ReadableValue.of(Value.of(bytes, contentType)), entity -> List.of());
        var answer = new LocalMatches(List.of(new LocalMatches.Row("l:1", "1", "", excerpt)), false, false);
        assertThat(LocalMatches.decode(answer.encoded())).contains(answer);
        return excerpt.line(Integer.MAX_VALUE);
    }

    private static byte[] stored(Object value) throws IOException {
        var bytes = new ByteArrayOutputStream();
        bytes.write('j');
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(value);
        }
        return bytes.toByteArray();
    }
}
