package io.concord.core.doctor;

import java.util.Optional;

/**
 * The result of one check for one subject.
 *
 * @param advice what to do about it; empty if the verdict is {@link Verdict#OK}
 * @param fault empty if the finding is only advice
 */
public record Finding(
        Check check, Subject subject, Verdict verdict, Measure measured, String advice, Optional<Fault> fault) {
    public Finding {
        if (verdict == Verdict.OK) {
            advice = "";
        }
    }

    public Finding(Check check, Subject subject, Verdict verdict, Measure measured, String advice) {
        this(check, subject, verdict, measured, advice, Optional.empty());
    }

    Finding asFault(Severity severity, String text) {
        return new Finding(
                check,
                subject,
                verdict,
                measured,
                advice,
                Optional.of(new Fault(check, subject.name(), severity, text)));
    }

    static Finding ok(Check check, Subject subject, Measure measured) {
        return new Finding(check, subject, Verdict.OK, measured, "");
    }

    public static Finding warning(Check check, Subject subject, Measure measured, String advice) {
        return new Finding(check, subject, Verdict.WARNING, measured, advice);
    }

    public static Finding problem(Check check, Subject subject, Measure measured, String advice) {
        return new Finding(check, subject, Verdict.PROBLEM, measured, advice);
    }
}
