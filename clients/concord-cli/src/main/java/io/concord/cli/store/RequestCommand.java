package io.concord.cli.store;

import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.JsonValues;
import io.concord.cli.remote.RemoteCommand;
import io.concord.core.model.Escaped;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import jakarta.json.JsonObject;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code concord request}: shows the outcome of a write whose answer was lost. */
@Command(
        name = "request",
        description = {
            "Shows the outcome of one of your own writes by its request id, which the message after exit code 6 "
                    + "contains.",
            "If the id is unknown, the write has not happened yet, or the cluster has forgotten it: after 15 "
                    + "minutes, 65,536 writes or 32 MiB of answers. Until then you can safely send the write again with "
                    + "--request-id."
        },
        exitCodeList = {
            "0:the write was carried out",
            "4:the write or this request was refused",
            "7:the write is unknown"
        })
public final class RequestCommand extends RemoteCommand {
    private static final String REFUSED = "refused";

    @Parameters(paramLabel = "ID", description = "Request id of the write.")
    private String id = "";

    @Override
    public Integer call() {
        var request = Request.get(Routes.REQUESTS).with(QueryParameters.ID, WriteOptions.checked(id));
        var answer = send(request);
        var outcome = answer.json().getJsonObject("outcome");
        boolean isRefused = outcome.getString("type").equals(REFUSED);
        show(answer, body -> isRefused ? refusal(outcome) : line(outcome));
        return isRefused ? ExitCodes.REFUSED : ExitCodes.OK;
    }

    private static String line(JsonObject outcome) {
        return Escaped.text(outcome.getString("type")) + " at revision " + JsonValues.text(outcome.get("revision"));
    }

    private static String refusal(JsonObject outcome) {
        return REFUSED + ": " + Escaped.text(JsonValues.text(outcome.get("detail"))) + " ("
                + Escaped.text(JsonValues.text(outcome.get("code"))) + ")";
    }
}
