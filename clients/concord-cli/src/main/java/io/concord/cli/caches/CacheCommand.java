package io.concord.cli.caches;

import io.concord.cli.console.CommandGroup;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.ShellText;
import io.concord.cli.store.EditOptions;
import io.concord.core.protocol.Durations;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "cache",
        description = {
            "Shows how the caches of applications work, and finds and evicts their values.",
            "Examples:",
            "  concord cache list",
            "  concord cache show prices",
            "  concord cache find 4711",
            "  concord cache evict prices 4711,EUR"
        },
        subcommands = {
            CacheCommand.ListAll.class,
            CacheCommand.Show.class,
            SearchCommand.Find.class,
            SearchCommand.Get.class,
            EvictCommand.class,
            CacheCommand.MaxAge.class
        })
public final class CacheCommand extends CommandGroup {
    @Command(name = "list", description = "Lists the caches with their applications and recent hit rates.")
    static final class ListAll extends CacheSubcommand {
        @Option(
                names = "--sort",
                paramLabel = "ORDER",
                description =
                        "Order of the table: name (default), or loads or load-time of the last 5m, the highest first.")
        private String sort = "name";

        @Override
        public Integer call() {
            var count = switch (sort) {
                case "name" -> "";
                case "loads" -> "loads";
                case "load-time" -> "loadMillis";
                default -> throw usage("'" + sort + "' is no order; write name, loads or load-time");
            };
            return show(send(Request.get(Routes.CACHES)), answer -> new CacheReport(answer).overview(count));
        }
    }

    @Command(
            name = "show",
            description = "Shows the last hour of a cache, its instances, its settings, and who evicted values.",
            exitCodeList = CacheSubcommand.NO_CACHE_TEXT)
    static final class Show extends CacheSubcommand {
        @Parameters(paramLabel = "CACHE", description = "Name of the cache.")
        private String cache = "";

        @Override
        public Integer call() {
            return show(
                    send(Request.get(Routes.CACHES).with(QueryParameters.NAMESPACE, cache)),
                    answer -> new CacheReport(answer).details());
        }
    }

    @Command(
            name = "max-age",
            description = {
                "Lets the values of a cache expire sooner than the application says.",
                "The limit also applies to existing and local values, and stays until you unset it."
            },
            exitCodeList = {ExitCodes.INDETERMINATE_TEXT, CacheSubcommand.NO_CACHE_TEXT})
    static final class MaxAge extends CacheSubcommand {
        private static final String ROUTE = Routes.CACHES + "/max-age";

        @Parameters(index = "0", paramLabel = "CACHE", description = "Name of the cache.")
        private String cache = "";

        @Parameters(
                index = "1",
                paramLabel = "TIME",
                description = "Maximum time since a value was written, such as 30s or 5m; unset removes the limit.")
        private String age = "";

        @Mixin
        private EditOptions options = new EditOptions();

        @Override
        public Integer call() {
            return show(sendToInstances(options.on(request().with(QueryParameters.NAMESPACE, cache))), this::describe);
        }

        private Request request() {
            if (age.equals("unset")) {
                return Request.delete(ROUTE);
            }
            if (Durations.parse(age)
                    .filter(time -> time.compareTo(Duration.ZERO) > 0)
                    .isEmpty()) {
                throw usage(
                        "'" + age + "' is not a positive duration; write 30s, 5m or 2h, or unset to remove the limit");
            }
            return Request.put(ROUTE)
                    .json(Json.createObjectBuilder().add("maxAge", age).build().toString());
        }

        private String describe(JsonObject answer) {
            if (!answer.containsKey("maxAge")) {
                return "'" + cache + "' has no maximum age; the application's settings apply to new values";
            }
            long deleted = CacheText.number(answer, "deleted");
            return "values of '" + cache + "' now expire after " + age + " at the latest"
                    + (deleted == 0 ? "" : "; this removed " + CacheText.entries(deleted) + " from the cluster")
                    + CacheText.spared(answer)
                    + "\nTo remove the limit: concord cache max-age " + ShellText.quote(cache) + " unset";
        }
    }
}
