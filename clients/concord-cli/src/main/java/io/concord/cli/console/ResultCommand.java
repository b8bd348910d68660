package io.concord.cli.console;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.Locale;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** A command whose result is for people by default, and for programs with {@code --output json}. */
public abstract class ResultCommand extends TerminalCommand {
    @Option(
            names = "--output",
            defaultValue = "table",
            paramLabel = "table|json",
            description = "Output format: table, or json for programs (default: ${DEFAULT-VALUE}).")
    private Format output = Format.TABLE;

    /** The formats. */
    enum Format {
        TABLE,
        JSON;

        /** Returns the name as users type it and shells complete it. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns whether the output is JSON instead of a table. */
    protected boolean isJson() {
        return output == Format.JSON;
    }

    /**
     * Prints a result.
     *
     * @param people returns words or a table
     * @return {@link ExitCodes#OK}
     */
    protected int show(JsonObjectBuilder result, Supplier<Object> people) {
        print(isJson() ? result.build() : people.get());
        return ExitCodes.OK;
    }

    /** Prints a result, for people as a table with a row for each member. Returns {@link ExitCodes#OK}. */
    protected int show(JsonObject result) {
        print(isJson() ? result : Table.of(result));
        return ExitCodes.OK;
    }
}
