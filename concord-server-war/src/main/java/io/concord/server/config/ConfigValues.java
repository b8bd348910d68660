package io.concord.server.config;

import io.concord.core.format.SavedText;
import io.concord.server.certificates.CertificateFileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/** Typed access to the settings. Collects all problems instead of stopping at the first. */
final class ConfigValues {
    private static final String PASSWORD = "-password";
    private static final String FILE = "-file";

    private final Function<String, Optional<String>> source;
    private final Iterable<String> names;
    private int passing;
    private final List<String> problems = new ArrayList<>();

    /** @param defaults for keys that the configuration lacks */
    ConfigValues(Config config, Map<String, String> defaults) {
        this.source =
                key -> config.getOptionalValue(key, String.class).or(() -> Optional.ofNullable(defaults.get(key)));
        this.names = config.getPropertyNames();
    }

    ConfigValues(Map<String, String> settings) {
        this(key -> Optional.ofNullable(settings.get(key)), settings.keySet());
    }

    ConfigValues(Function<String, Optional<String>> source, Iterable<String> names) {
        this.source = source;
        this.names = names;
    }

    /** Returns the names of everything that is set. */
    Iterable<String> names() {
        return names;
    }

    List<String> problems() {
        return problems;
    }

    /** Returns the value or its default. If there is neither, reports a problem and returns an empty text. */
    String value(ConfigKey key) {
        var text = optional(key).or(key::defaultValue);
        if (text.isEmpty()) {
            addOnce(key.key() + " is not set (environment variable: " + key.environmentName() + ")");
        }
        return text.orElse("").trim();
    }

    boolean isSet(ConfigKey key) {
        return optional(key).isPresent();
    }

    Optional<String> optional(ConfigKey key) {
        return optional(key.key());
    }

    /**
     * Returns the value; empty if it is not set or blank. A password may also be in a file, named by the key with {@code -file}.
     */
    Optional<String> optional(String key) {
        var text = source.apply(key).filter(value -> !value.isBlank());
        return key.endsWith(PASSWORD) ? password(key, text) : text;
    }

    private Optional<String> password(String key, Optional<String> given) {
        var file = optional(key + FILE);
        if (file.isEmpty()) {
            return given;
        }
        if (given.isPresent()) {
            addOnce("both " + key + " and " + key + FILE + " are set; set one of them");
            return given;
        }
        try {
            // Remove the final line break, but no blanks: they may be part of the password.
            var password = SavedText.read(Path.of(file.get().trim())).replaceFirst("[\\r\\n]+$", "");
            if (!password.isEmpty()) {
                return Optional.of(password);
            }
            addOnce(key + FILE + " is '" + file.get() + "'; the file is empty");
        } catch (IOException e) {
            addOnce(key + FILE + " is '" + file.get() + "'; this server cannot read the file");
        }
        return Optional.empty();
    }

    String text(ConfigKey key, String rule, Predicate<String> valid) {
        var text = value(key);
        if (!text.isEmpty() && !valid.test(text)) {
            problem(key, text, "allowed are " + rule);
        }
        return text;
    }

    /** Returns the names of a list; none if the key is not set. As in MicroProfile Config, a backslash escapes a comma. */
    List<String> list(ConfigKey key) {
        var names = optional(key).stream()
                .flatMap(text -> Stream.of(text.split("(?<!\\\\),", -1)))
                .map(name -> name.replace("\\,", ",").strip())
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        if (isSet(key) && (names.isEmpty() || value(key).matches("\\[.*]|.*\".*"))) {
            problem(key, value(key), "it must be names with commas between them, without brackets or quotation marks");
        }
        return names;
    }

    /** Returns false only for {@code false}. Reports every value other than {@code true} and {@code false}. */
    boolean bool(ConfigKey key) {
        var text = value(key);
        if (!text.equals("true") && !text.equals("false")) {
            problem(key, text, "it must be true or false");
        }
        return !text.equals("false");
    }

    /** Returns the value if it is one of the words; otherwise reports a problem and returns the first word. */
    String choice(ConfigKey key, List<String> words) {
        return choice(key, words, word -> word);
    }

    /** Returns the choice that has the value as its name; if there is none, reports a problem and returns the first choice. */
    <E> E choice(ConfigKey key, List<E> choices, Function<E, String> name) {
        var text = value(key);
        var words = choices.stream().map(name).toList();
        if (words.contains(text)) {
            return choices.get(words.indexOf(text));
        }
        problem(
                key,
                text,
                "it must be " + String.join(", ", words.subList(0, words.size() - 1)) + " or "
                        + words.get(words.size() - 1));
        return choices.get(0);
    }

    /** Returns the absolute path; empty if the key is not set. */
    Optional<Path> file(ConfigKey key) {
        return optional(key).map(text -> Path.of(text.trim()).toAbsolutePath().normalize());
    }

    /** Returns what a file with certificates holds; empty if it cannot be used, which is reported. */
    <T> Optional<T> certificates(ConfigKey key, Object file, CertificateReader<T> reader) {
        try {
            return Optional.of(reader.read());
        } catch (CertificateFileException e) {
            problem(key, file.toString(), String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /** Reads a file with certificates. */
    interface CertificateReader<T> {
        T read() throws CertificateFileException;
    }

    long number(ConfigKey key, long min, long max) {
        var text = value(key);
        try {
            var number = Long.parseLong(text);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported below, like a number out of range.
        }
        problem(key, text, "it must be a whole number between " + min + " and " + max);
        return min;
    }

    void problem(ConfigKey key, String value, String rule) {
        addOnce(key.key() + " is '" + value + "'; " + rule);
    }

    /**
     * Reports a problem that may disappear without a change of the configuration, such as a host name that cannot be resolved.
     */
    void temporaryProblem(ConfigKey key, String value, String rule) {
        var before = problems.size();
        problem(key, value, rule);
        passing += problems.size() - before;
    }

    /** Returns whether all problems may disappear without a change of the configuration. */
    boolean isTemporary() {
        return passing == problems.size();
    }

    private void addOnce(String problem) {
        if (!problems.contains(problem)) {
            problems.add(problem);
        }
    }
}
