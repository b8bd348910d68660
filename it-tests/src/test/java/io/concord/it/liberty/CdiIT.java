package io.concord.it.liberty;

import io.concord.cli.dev.layout.FreePorts;
import io.concord.it.ApplicationServer;
import io.concord.it.BesideSharedCluster;
import io.concord.it.CdiContract;
import io.concord.it.Clusters;
import io.concord.it.Examples;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** Runs concord-cdi on Open Liberty, with the features of {@code docs/caches/cdi.md}. */
@Tag("long")
@BesideSharedCluster
class CdiIT extends CdiContract {
    @Override
    protected ApplicationServer start(Map<String, String> environment) throws IOException {
        var configuration = Examples.of("docs/caches/cdi.md", "xml")
                .get(2)
                .replace("</server>", "<mpMetrics authentication=\"false\"/></server>");
        return new ShopServer(
                Clusters.emptied("cdi").resolve("server"),
                new FreePorts().http(),
                configuration,
                environment,
                this::install);
    }
}
