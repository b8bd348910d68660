package io.concord.spring.boot;

import io.concord.client.Concord;
import io.concord.client.config.StoredConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.config.ConfigDataResource;

/** The entries that {@code spring.config.import=concord:} names. */
final class ConfigImport extends ConfigDataResource {
    private final String prefix;
    private final Activation activation;
    private final boolean canBeMissing;
    private final Properties client;
    private final Optional<Path> copies;

    /** The facts that select entries and the documents of a file. */
    record Activation(List<String> profiles, CloudPlatform platform) {}

    /**
     * @param canBeMissing whether the application starts without the entries
     * @param client the settings of the client
     * @param copies the directory for the last copy
     */
    ConfigImport(String prefix, Activation activation, boolean canBeMissing, Properties client, Optional<Path> copies) {
        this.prefix = prefix;
        this.activation = activation;
        this.canBeMissing = canBeMissing;
        this.client = client;
        this.copies = copies;
    }

    String prefix() {
        return prefix;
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
        return StoredConfig.open(builder, prefix, copies, canBeMissing);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ConfigImport that && prefix.equals(that.prefix) && activation.equals(that.activation);
    }

    @Override
    public int hashCode() {
        return prefix.hashCode();
    }

    @Override
    public String toString() {
        return "entries below '" + prefix + "'";
    }
}
