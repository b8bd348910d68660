package io.concord.settings;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Ranks the environment variables, which the client reads itself, among the sources of a framework. */
public final class ConfigVariables {

    /** The ordinal that MicroProfile Config gives environment variables. */
    private static final int ORDINAL = 300;

    private static final List<String> TEST_FRAMEWORKS = List.of("org.junit.", "org.testng.");

    private ConfigVariables() {}

    /**
     * Returns the client's settings in MicroProfile Config, without those that a variable overrides.
     *
     * @param ordinals returns the ordinal of the source that has a name
     * @param sources the highest priority first
     */
    public static Map<String, String> clientSettings(
            Iterable<String> names,
            Function<String, @Nullable String> values,
            ToIntFunction<String> ordinals,
            Stream<Function<String, @Nullable String>> sources) {
        var settings = new HashMap<String, String>();
        for (var name : names) {
            var value = name.startsWith("concord.client.") ? values.apply(name) : null;
            if (value != null
                    && !override(
                            name, ordinals.applyAsInt(name), System.getenv().keySet())) {
                settings.put(name, value);
            }
        }
        var key = ClientKey.ENDPOINTS.key();
        Optional.ofNullable(values.apply(key))
                .flatMap(address -> storeOfTestInProfiles(address, sources))
                .ifPresent(store -> settings.put(key, store));
        return settings;
    }

    /** Returns whether a system property, a variable or the file {@code concord.properties} has a setting. */
    public static boolean isSetOutsideOfFramework(String name) {
        var sources = SettingSources.of(
                new Properties(),
                System.getProperties(),
                System.getenv(),
                Thread.currentThread().getContextClassLoader());
        return ClientKey.all()
                .anyMatch(key -> key.key().equals(name) && sources.ambient(key).isPresent());
    }

    /**
     * Returns the embedded store that a running test must use, whatever cluster an environment variable names. Outside of tests it is
     * empty, because a deployment may override the store of a file.
     *
     * @param address the value of {@code concord.client.endpoints} that the framework has chosen
     * @param ofSources the value that each of its sources has, or null; the highest priority first
     */
    public static Optional<String> storeOfTest(String address, Stream<? extends @Nullable Object> ofSources) {
        if (!isClusterOfVariable(address)) {
            return Optional.of(address).filter(ConfigVariables::isStoreOfTest);
        }
        return ofSources
                .filter(Objects::nonNull)
                .map(value -> String.valueOf(value).strip())
                .filter(value -> !isClusterOfVariable(value))
                .findFirst()
                .filter(ConfigVariables::isStoreOfTest)
                .or(() -> EmbeddedAddress.ofTest(Thread.currentThread().getContextClassLoader())
                        .map(EmbeddedAddress::text));
    }

    /** Does the same for the sources of MicroProfile Config, which can also have the address for the profile {@code test}. */
    public static Optional<String> storeOfTestInProfiles(
            String address, Stream<Function<String, @Nullable String>> sources) {
        var key = ClientKey.ENDPOINTS.key();
        return storeOfTest(
                address,
                sources.flatMap(source -> Stream.of("%test." + key, key).map(source)));
    }

    /** Compares values, because each framework accepts other spellings of a variable's name. */
    private static boolean isClusterOfVariable(String address) {
        return !EmbeddedAddress.isOne(address)
                && System.getenv().values().stream().map(String::strip).anyMatch(address.strip()::equals);
    }

    /** Searches the stacks, because a test that only names an address runs no code of Concord before it connects. */
    static boolean isStoreOfTest(String address) {
        return EmbeddedAddress.isOne(address)
                && Thread.getAllStackTraces().values().stream()
                        .flatMap(Stream::of)
                        .anyMatch(frame -> TEST_FRAMEWORKS.stream().anyMatch(frame.getClassName()::startsWith));
    }

    /** Returns whether a variable overrides a setting from a source. It also overrides the settings that its own excludes. */
    public static boolean override(String name, int sourceOrdinal, Set<String> variables) {
        var keys = Stream.concat(
                        Stream.of(ClientKey.TOKENS, ClientKey.SECRETS),
                        ClientKey.all().map(List::of))
                .filter(group -> group.stream().anyMatch(key -> key.key().equals(name)))
                .flatMap(List::stream);
        return sourceOrdinal <= ORDINAL
                && Stream.concat(Stream.of(ClientKey.variable(name)), keys.flatMap(key -> key.variables().stream()))
                        .anyMatch(variables::contains);
    }
}
