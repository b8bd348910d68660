package shop;

import io.concord.client.config.ConfigChange;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Shows its configuration, with one path for each way to read it. */
@Path("/")
@ApplicationScoped
public class Shop {
    @ConfigMapping(prefix = "database")
    public interface Database {
        @WithDefault("none")
        String url();
    }

    @Inject
    @ConfigProperty(name = "greeting")
    Provider<String> greeting;

    @Inject
    @ConfigProperty(name = "hosts", defaultValue = "none")
    Provider<List<String>> hosts;

    @Inject
    Config config;

    @Inject
    Database database;

    private final List<String> changes = new CopyOnWriteArrayList<>();

    void changed(@Observes ConfigChange change) {
        changes.add(change.name() + "=" + config.getConfigValue(change.name()).getValue());
    }

    @GET
    @Path("greeting")
    public String greeting() {
        return greeting.get();
    }

    @GET
    @Path("hosts")
    public String hosts() {
        return hosts.get() + " " + config.getValues("hosts", String.class);
    }

    @GET
    @Path("database")
    public String database() {
        return database.url();
    }

    @GET
    @Path("changes")
    public String changes() {
        return changes.toString();
    }
}
