package io.concord.core.protocol;

import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The member {@code reason} of a problem document. It tells programs the cases of one {@link ErrorCode} apart. */
public enum ProblemReason {
    SNAPSHOT_UNDER_WAY("snapshot-under-way", "it is still being written"),
    NOT_A_VOTER("not-a-voter", "is no voter"),
    ALREADY_A_VOTER("already-a-voter", "is a voter already");

    public static final String MEMBER = "reason";

    private final String text;

    /** Released servers say only these words, and released clients look for them. So the detail must keep them. */
    private final String words;

    ProblemReason(String text, String words) {
        this.text = text;
        this.words = words;
    }

    /** Returns the value of the member. */
    public String text() {
        return text;
    }

    /** Returns the reason that the member names. Without the member, the words of the detail decide. */
    public static Optional<ProblemReason> of(@Nullable String member, String detail) {
        return Arrays.stream(values())
                .filter(reason -> member == null ? detail.contains(reason.words) : member.equals(reason.text))
                .findFirst();
    }
}
