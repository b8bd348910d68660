package io.concord.cli.locks;

import io.concord.cli.console.AtExit;
import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.CommandGroup;
import io.concord.cli.console.DurationText;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.Table;
import io.concord.cli.remote.ChangeCommand;
import io.concord.cli.remote.RemoteCommand;
import io.concord.cli.remote.Renewal;
import io.concord.core.model.CoordinationName;
import io.concord.core.model.InvalidValueException;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import jakarta.json.Json;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code concord service}. */
@Command(
        name = "service",
        description = "Registers instances of services, and lists them.",
        subcommands = {ServiceCommand.Register.class, ServiceCommand.ListAll.class})
public final class ServiceCommand extends CommandGroup {
    /** Returns the name of a service or an instance as a part of a path. */
    private static String segment(String name) {
        try {
            return Request.encoded(CoordinationName.encode(name));
        } catch (InvalidValueException e) {
            throw new CommandFailure(ExitCodes.REFUSED, String.valueOf(e.getMessage()));
        }
    }

    /** {@code concord service register}: renews the registration until Ctrl-C, and then removes it. */
    @Command(
            name = "register",
            description = {
                "Registers an instance of a service until Ctrl-C.",
                "  concord service register shop --address 10.0.0.7 --port 8080"
            },
            exitCodeList = {
                ExitCodes.OK_TEXT + ", with --once",
                ExitCodes.UNAVAILABLE_TEXT + ", with --once or before the first time",
                ExitCodes.INDETERMINATE_TEXT + ", likewise"
            })
    static final class Register extends ChangeCommand {
        private static final int CREATED = 201;

        @Parameters(paramLabel = "SERVICE", description = "Name of the service.")
        private String service = "";

        @Option(
                names = "--address",
                required = true,
                paramLabel = "HOST",
                description = "Address at which clients reach the instance.")
        private String address = "";

        @Option(names = "--port", required = true, paramLabel = "PORT", description = "Port of the instance.")
        private int port;

        @Option(names = "--id", paramLabel = "ID", description = "Id of the instance (default: HOST:PORT).")
        private @Nullable String id;

        @Option(
                names = "--metadata",
                paramLabel = "NAME=VALUE",
                description = "Data for clients of the instance, such as zone=a. Can be repeated.")
        private Map<String, String> metadata = new LinkedHashMap<>();

        @Option(
                names = "--ttl",
                defaultValue = "15s",
                paramLabel = "TIME",
                converter = DurationText.class,
                description =
                        "Time after which the instance disappears if it is not renewed (default: ${DEFAULT-VALUE}).")
        private Duration ttl = Duration.ofSeconds(15);

        @Option(names = "--once", description = "Register the instance once and end.")
        private boolean once;

        @Override
        public Integer call() {
            register();
            if (once) {
                return ExitCodes.OK;
            }
            return AtExit.during(
                    () -> {
                        new Renewal(terminal()).repeat(ttl, this::register);
                        return ExitCodes.OK;
                    },
                    this::deregister);
        }

        private String path() {
            return Routes.SERVICES + "/" + segment(service) + "/" + segment(id == null ? address + ":" + port : id);
        }

        private Duration register() {
            var values = Json.createObjectBuilder();
            metadata.forEach(values::add);
            var instance = Json.createObjectBuilder()
                    .add("address", address)
                    .add("port", port)
                    .add("metadata", values)
                    .build();
            var answer = send(Request.put(path()).with(QueryParameters.TTL, ttl).json(instance.toString()));
            if (once || answer.status() == CREATED) {
                show(answer, registered -> "instance " + registered.getString("id") + " is registered");
            }
            return ttl;
        }

        private void deregister() {
            try {
                send(Request.delete(path()));
            } catch (CommandFailure e) {
                terminal().warn(e.getMessage() + "; the instance disappears at the end of its time to live");
            }
        }
    }

    /** {@code concord service list}. */
    @Command(name = "list", description = "Lists the instances of one service or of all.")
    static final class ListAll extends RemoteCommand {
        @Parameters(arity = "0..1", paramLabel = "SERVICE", description = "Name of the service (default: all).")
        private @Nullable String service;

        @Option(names = "--healthy", description = "List only instances that expire unless they are renewed.")
        private boolean healthy;

        @Override
        public Integer call() {
            var path = service == null ? "" : "/" + segment(service);
            return show(
                    send(Request.get(Routes.SERVICES + path).with(QueryParameters.HEALTHY, healthy ? true : null)),
                    "instances",
                    instances -> new Table("SERVICE", "INSTANCE", "ADDRESS", "PORT", "HEALTHY", "METADATA")
                            .rows(instances, "service", "id", "address", "port", "healthy", "metadata"));
        }
    }
}
