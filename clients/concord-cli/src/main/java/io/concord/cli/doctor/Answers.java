package io.concord.cli.doctor;

import io.concord.cli.console.ExitCodes;
import io.concord.core.doctor.Check;
import io.concord.core.doctor.Examination;
import io.concord.core.doctor.Finding;
import io.concord.core.doctor.Measure;
import io.concord.core.doctor.MemberFacts;
import io.concord.core.doctor.StoreFacts;
import io.concord.core.doctor.Subject;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/**
 * The answers of all endpoints.
 *
 * @param members those that answered, each once, ordered by id
 * @param silent the endpoints that gave no usable answer
 * @param notes for the operator, beside the findings
 */
record Answers(List<MemberFacts> members, List<Silent> silent, StoreFacts store, List<String> notes) {
    /**
     * An endpoint that gave no usable answer.
     *
     * @param exitCode one of {@link ExitCodes}
     */
    record Silent(URI endpoint, int exitCode, String reason) {}

    Answers {
        members = List.copyOf(members);
        silent = List.copyOf(silent);
    }

    Answers(List<MemberFacts> members, List<Silent> silent, StoreFacts store) {
        this(members, silent, store, List.of());
    }

    /** Returns the findings about the members, the endpoints and this machine. At least one member must have answered. */
    List<Finding> findings() {
        var examination = new Examination(members, store);
        var more = new ArrayList<Finding>();
        silent.forEach(endpoint -> more.add(unanswered(endpoint)));
        // A silent endpoint may belong to a missing member. Only if more members are missing than endpoints are silent,
        // some have no endpoint here.
        if (examination.unheard().size() > silent.size()) {
            examination.unheard().forEach(id -> more.add(unasked(id)));
        }
        more.add(examination.clockHere());
        return examination.findings(more);
    }

    private static Finding unanswered(Silent silent) {
        return Finding.problem(
                Check.ANSWER,
                Subject.of(silent.endpoint().toString()),
                Measure.words(silent.reason()),
                advice(silent.exitCode()));
    }

    private static String advice(int exitCode) {
        return switch (exitCode) {
            case ExitCodes.UNAVAILABLE, ExitCodes.INDETERMINATE ->
                "if the node is down, start it: 'systemctl status concord' or 'kubectl describe pod POD' shows its state,"
                        + " and its log says why it stopped. If it is up, open its port to this machine. The other"
                        + " members work while they have a majority ('concord status'). If TLS failed, its certificate"
                        + " has expired or its authority is not in --ca-file: replace the files; no restart is needed";
            case ExitCodes.REFUSED ->
                "if the other members accept this token, the keys, issuer, secret or clock of this"
                        + " member differ from theirs: look at its log. Otherwise use a token that"
                        + " can read everything: 'concord token create NAME --group concord-reader'";
            case ExitCodes.NOT_FOUND ->
                "this is another server, or a version of Concord without this check; compare 'concord members'";
            default ->
                "check this address in --endpoint, CONCORD_ENDPOINTS or the profile; 'concord members' lists the members";
        };
    }

    private static Finding unasked(String id) {
        return Finding.warning(
                Check.ANSWER,
                Subject.of(id),
                Measure.words("has no endpoint here"),
                "add its address to --endpoint, CONCORD_ENDPOINTS or the profile, and run 'concord doctor'"
                        + " again. This report contains only what the other members know about it");
    }
}
