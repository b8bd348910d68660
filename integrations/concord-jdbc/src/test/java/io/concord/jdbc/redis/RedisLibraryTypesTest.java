package io.concord.jdbc.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Concord caches the results of {@link Lookups}, as Redis does with Java serialization. The JSON serializer reads only some. */
@Tag("long")
class RedisLibraryTypesTest extends TwoInstances {
    private static final Set<Lookups.Kind> READABLE_AS_JSON = Set.of(Lookups.Kind.MYBATIS_PLUS_PAGE, Lookups.Kind.ROWS);

    @Override
    Instance.Setup setup(int number) {
        return new Instance.Setup(false, Instance.OnJpa.class, Lookups.class);
    }

    static Stream<Arguments> results() {
        return Stream.of(Provider.values())
                .flatMap(provider -> Stream.of(Lookups.Kind.values())
                        .filter(kind -> provider != Provider.REDIS_JSON || READABLE_AS_JSON.contains(kind))
                        .map(kind -> Arguments.of(provider, kind)));
    }

    @ParameterizedTest
    @MethodSource("results")
    void the_other_instance_gets_an_equal_result_without_a_load(Provider provider, Lookups.Kind kind) {
        var one = first(provider).bean(Lookups.class);
        var other = second(provider).bean(Lookups.class);
        int loads = other.loads();
        var original = kind.call.apply(one);
        // This read waits until the load is stored.
        assertThat(kind.call.apply(one)).isNotSameAs(original);

        var copy = kind.call.apply(other);

        assertThat(other.loads()).isEqualTo(loads);
        assertThat(Lookups.contentOf(copy)).isEqualTo(Lookups.contentOf(original));
    }

    @ParameterizedTest
    @EnumSource
    void cached_rows_ignore_the_case_of_their_columns(Provider provider) {
        var lookups = first(provider).bean(Lookups.class);
        lookups.rows();

        assertThat(lookups.rows().get(0).get("Name")).isEqualTo("tea");
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_JDK", "CONCORD"})
    void a_login_finds_the_user_that_the_other_instance_has_cached(Provider provider) {
        var other = second(provider).bean(Lookups.class);
        int loads = other.loads();

        first(provider).bean(Lookups.class).logIn(first(provider).cache());

        assertThat(other.logIn(second(provider).cache())).isTrue();
        assertThat(other.loads()).isEqualTo(loads);
    }
}
