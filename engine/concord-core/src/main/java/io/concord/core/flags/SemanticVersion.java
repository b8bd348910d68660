package io.concord.core.flags;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A version as <a href="https://semver.org">Semantic Versioning</a> defines it. A leading {@code v} and missing last numbers are
 * allowed, but a pre-release needs all three. Metadata of the build is ignored.
 *
 * @param pre the parts of a pre-release; a release has none
 */
record SemanticVersion(String major, String minor, String patch, List<String> pre)
        implements Comparable<SemanticVersion> {
    static final List<String> RELATIONS = List.of("=", "!=", "<", "<=", ">", ">=", "^", "~");

    private static final String NUMBER = "(0|[1-9]\\d*+)";
    private static final String PART = "(?!0\\d+(?:[.+]|$))[0-9A-Za-z-]++";
    private static final Pattern FORM = Pattern.compile("[vV]?" + NUMBER + "(?:\\." + NUMBER + "(?:\\." + NUMBER
            + "(?:-(" + PART + "(?:\\." + PART + ")*+))?(?:\\+[0-9A-Za-z-]++(?:\\.[0-9A-Za-z-]++)*+)?)?)?");

    /** Returns empty if the text is not a version. */
    static Optional<SemanticVersion> parse(String text) {
        var matcher = FORM.matcher(text);
        return matcher.matches()
                ? Optional.of(new SemanticVersion(
                        number(matcher, 1),
                        number(matcher, 2),
                        number(matcher, 3),
                        matcher.group(4) == null
                                ? List.of()
                                : List.of(matcher.group(4).split("\\.", -1))))
                : Optional.empty();
    }

    private static String number(MatchResult matched, int group) {
        return matched.group(group) == null ? "0" : matched.group(group);
    }

    /** Returns null for an unknown relation. */
    @Nullable Boolean is(String relation, SemanticVersion other) {
        int order = compareTo(other);
        return switch (relation) {
            case "=" -> order == 0;
            case "!=" -> order != 0;
            case "<" -> order < 0;
            case "<=" -> order <= 0;
            case ">" -> order > 0;
            case ">=" -> order >= 0;
            case "^" -> major.equals(other.major);
            case "~" -> major.equals(other.major) && minor.equals(other.minor);
            default -> null;
        };
    }

    @Override
    public int compareTo(SemanticVersion other) {
        int order = compare(major, other.major);
        order = order == 0 ? compare(minor, other.minor) : order;
        order = order == 0 ? compare(patch, other.patch) : order;
        if (order != 0 || pre.isEmpty() || other.pre.isEmpty()) {
            // A release comes after its pre-releases.
            return order != 0 ? order : Boolean.compare(pre.isEmpty(), other.pre.isEmpty());
        }
        for (int i = 0; i < Math.min(pre.size(), other.pre.size()) && order == 0; i++) {
            order = compare(pre.get(i), other.pre.get(i));
        }
        return order == 0 ? Integer.compare(pre.size(), other.pre.size()) : order;
    }

    private static boolean isNumber(String part) {
        for (int i = 0; i < part.length(); i++) {
            if (!Character.isDigit(part.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    /** Numbers are compared as such, and come before texts. */
    private static int compare(String one, String other) {
        boolean isNumber = isNumber(one);
        boolean isOtherNumber = isNumber(other);
        if (isNumber && isOtherNumber && one.length() != other.length()) {
            return Integer.compare(one.length(), other.length());
        }
        return isNumber == isOtherNumber ? one.compareTo(other) : Boolean.compare(isOtherNumber, isNumber);
    }
}
