package io.concord.core.doctor;

/**
 * The result of one check for one subject.
 *
 * @param advice what to do about it; empty if the verdict is {@link Verdict#OK}
 */
public record Finding(Check check, Subject subject, Verdict verdict, Measure measured, String advice) {
    public Finding {
        if (verdict == Verdict.OK) {
            advice = "";
        }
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
