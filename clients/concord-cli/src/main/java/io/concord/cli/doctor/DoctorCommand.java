package io.concord.cli.doctor;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.remote.RemoteCommand;
import io.concord.core.doctor.Verdict;
import java.time.Clock;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

@Command(
        name = "doctor",
        description = {
            "Examines every member and says what to do about each problem.",
            "It checks leader, majority, lag, round trips and open ports between the members, clocks, fsync, "
                    + "disk, memory, namespaces, certificates and versions. It changes nothing, needs a token that can read "
                    + "everything, and works while members are down."
        },
        exitCodeList = {
            "0:no problems found",
            "3:warnings or problems found",
            "4:every member refused the request",
            "5:no member answered"
        })
public final class DoctorCommand extends RemoteCommand {
    @Override
    public Integer call() {
        var answers = new Examiner(access().cluster(), Clock.systemUTC()).examine();
        if (answers.members().isEmpty()) {
            throw noneExamined(answers.silent());
        }
        var report = new Report(answers.findings(), answers.notes());
        if (isJson()) {
            print(report.json());
        } else {
            report.print(terminal());
        }
        return report.verdict() == Verdict.OK ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
    }

    /** Returns the failure for a cluster without any answer. Its exit code is that of the endpoints if all have the same one. */
    private static CommandFailure noneExamined(List<Answers.Silent> silent) {
        var codes = silent.stream().map(Answers.Silent::exitCode).distinct().toList();
        return new CommandFailure(
                codes.size() == 1 ? codes.get(0) : ExitCodes.UNAVAILABLE,
                "no member could be examined: "
                        + silent.stream()
                                .map(one -> one.endpoint() + ": " + one.reason())
                                .collect(Collectors.joining("; ")));
    }
}
