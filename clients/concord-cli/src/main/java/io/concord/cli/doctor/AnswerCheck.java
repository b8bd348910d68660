package io.concord.cli.doctor;

import io.concord.cli.console.ExitCodes;
import java.util.stream.Stream;

/** Checks whether every member answers, and how fast. */
final class AnswerCheck {
    private AnswerCheck() {}

    static Stream<Finding> of(Examination examination) {
        var answered = examination.members().stream().map(AnswerCheck::answered);
        var silent = examination.silent().stream().map(AnswerCheck::silent);
        // A silent endpoint may belong to a missing member. Only if more members are missing than endpoints are silent,
        // some have no endpoint here.
        var unasked = examination.unheard().size() > examination.silent().size()
                ? examination.unheard().stream().map(AnswerCheck::unasked)
                : Stream.<Finding>empty();
        return Stream.of(answered, silent, unasked).flatMap(findings -> findings);
    }

    private static Finding answered(MemberFacts member) {
        double millis = member.clocks().roundTripMillis();
        return new Finding(
                Check.ANSWER,
                Subject.of(member.id()),
                Verdict.above(millis, Thresholds.ANSWER_MILLIS_WARNING, Double.MAX_VALUE),
                Measure.millis(millis)
                        .and(", up " + Measure.time(member.clusterView().uptime())),
                "check the load and the heap of " + member.endpoint()
                        + ", and the network between here and there; run 'concord doctor' on another machine to tell them apart");
    }

    private static Finding silent(Examination.Silent silent) {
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
