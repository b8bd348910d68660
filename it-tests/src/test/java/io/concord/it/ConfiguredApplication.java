package io.concord.it;

import dev.openfeature.sdk.OpenFeatureAPI;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.client.Concord;
import io.concord.openfeature.ConcordProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.config.ConfigProvider;

/** An application with a property of MicroProfile Config and a feature flag, in a JVM of its own. */
public final class ConfiguredApplication {
    private ConfiguredApplication() {}

    /**
     * Starts an application that answers {@code greeting} with the property, and the name of a flag with {@code true} or {@code
     * false}.
     *
     * @param copies the directory for the last copies of the configuration and of the flags
     */
    public static OtherJvm start(Host host, Path copies) throws IOException {
        var environment = new HashMap<>(Shell.of(host, TokenGroup.READER).environment());
        // Enough for the first read on a busy machine.
        environment.put("CONCORD_CLIENT_TIMEOUT_MILLIS", "20000");
        return OtherJvm.start(
                ConfiguredApplication.class,
                Path.of("."),
                List.of("-Dconcord.config.prefix=config/shop/", "-Dconcord.config.copy=" + copies),
                environment,
                copies.toString());
    }

    public static void main(String[] arguments) throws IOException {
        var config = ConfigProvider.getConfig();
        OpenFeatureAPI.getInstance()
                .setProviderAndWait(new ConcordProvider(
                        Concord.builder(), ConcordProvider.PREFIX, Optional.of(Path.of(arguments[0]))));
        var flags = OpenFeatureAPI.getInstance().getClient();
        OtherJvm.answer(name -> name.equals("greeting")
                ? config.getValue(name, String.class)
                : flags.getBooleanValue(name, false).toString());
    }
}
