package io.concord.quarkus.deployment;

import io.concord.embedded.EmbeddedConcord;
import io.concord.quarkus.runtime.ConcordRecorder;
import io.concord.settings.ConfigVariables;
import io.quarkus.deployment.IsDevServicesSupportedByLaunchMode;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.builditem.DevServicesResultBuildItem;
import io.quarkus.deployment.builditem.Startable;
import io.quarkus.deployment.dev.devservices.DevServicesConfig;
import io.quarkus.runtime.configuration.ConfigUtils;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Starts the embedded server for dev mode and tests. It outlasts live reloads. */
@BuildSteps(onlyIf = {IsChosen.class, IsDevServicesSupportedByLaunchMode.class, DevServicesConfig.Enabled.class})
class DevServicesProcessor {
    private static final String ENDPOINTS = "concord.client.endpoints";

    @BuildStep
    void server(ConcordBuildConfig config, BuildProducer<DevServicesResultBuildItem> services) {
        if (config.devServicesEnabled()
                && !ConfigUtils.isPropertyNonEmpty(ENDPOINTS)
                && !ConfigVariables.isSetOutsideOfFramework(ENDPOINTS)) {
            int port = config.devServicesPort();
            services.produce(DevServicesResultBuildItem.owned()
                    .feature(ConcordRecorder.TYPE)
                    .serviceConfig(port)
                    .startable(() -> new Server(port))
                    .configProvider(Map.of(
                            ENDPOINTS,
                            Server::getConnectionInfo,
                            "concord.client.token",
                            server -> server.store().token()))
                    .build());
        }
    }

    private static final class Server implements Startable {
        private final int port;
        private @Nullable EmbeddedConcord store;

        Server(int port) {
            this.port = port;
        }

        EmbeddedConcord store() {
            return Objects.requireNonNull(store);
        }

        @Override
        public void start() {
            store = EmbeddedConcord.builder().port(port).start();
        }

        @Override
        public String getConnectionInfo() {
            return store().endpoint();
        }

        @Override
        public @Nullable String getContainerId() {
            return null;
        }

        @Override
        public void close() {
            store().close();
        }
    }
}
