package io.concord.spring.boot.internal.config;

import io.concord.client.Concord;
import io.concord.client.config.StoredConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.config.ConfigDataResource;

/** The entries that {@code spring.config.import=concord:} names. */
public final class ConfigImport extends ConfigDataResource {
    private final List<String> prefixes;
    private final Activation activation;
    private final boolean canBeMissing;
    private final Properties client;
    private final Optional<Path> copies;

    /** The facts that select entries and the documents of a file. */
    public record Activation(List<String> profiles, CloudPlatform platform, boolean isInGroup) {}

    /**
     * @param prefixes several for a group, in which the later ones override the earlier ones
     * @param canBeMissing whether the application starts without the entries
     * @param client the settings of the client
     * @param copies the directory for the last copy
     */
    public ConfigImport(
            List<String> prefixes,
            Activation activation,
            boolean canBeMissing,
            Properties client,
            Optional<Path> copies) {
        this.prefixes = prefixes;
        this.activation = activation;
        this.canBeMissing = canBeMissing;
        this.client = client;
        this.copies = copies;
    }

    /** Returns the only prefix, or the last one of a group. */
    String prefix() {
        return prefixes.get(prefixes.size() - 1);
    }

    /** Returns one import for each prefix, with these profiles. */
    List<ConfigImport> members(List<String> profiles) {
        return prefixes.stream()
                .map(prefix -> new ConfigImport(
                        List.of(prefix),
                        new Activation(profiles, platform(), isInGroup()),
                        canBeMissing,
                        client,
                        copies))
                .toList();
    }

    boolean isInGroup() {
        return activation.isInGroup();
    }

    /** Returns how many sources come before those of the entries with a profile in their name. */
    int generalSources() {
        return ConfigSources.PER_RANK * (isInGroup() ? 2 * prefixes.size() : 1);
    }

    /** Returns the active profiles. The later ones override the earlier ones. */
    List<String> profiles() {
        return activation.profiles();
    }

    CloudPlatform platform() {
        return activation.platform();
    }

    boolean canBeMissing() {
        return canBeMissing;
    }

    StoredConfig open() {
        var builder = Concord.builder();
        client.stringPropertyNames().forEach(key -> builder.setting(key, client.getProperty(key)));
        return StoredConfig.open(builder, prefix(), copies, canBeMissing);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ConfigImport that
                && prefixes.equals(that.prefixes)
                && activation.equals(that.activation);
    }

    @Override
    public int hashCode() {
        return prefixes.hashCode();
    }

    @Override
    public String toString() {
        return "entries below '" + String.join("' and '", prefixes) + "'";
    }
}
