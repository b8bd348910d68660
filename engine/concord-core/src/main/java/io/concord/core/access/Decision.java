package io.concord.core.access;

import java.util.List;
import java.util.Optional;

/**
 * The result of an access check, with its reasons.
 *
 * @param rulesRevision revision of the rules that decided
 * @param byRoles whether there were no rules, so that the built-in roles decided
 * @param grants the grants that together cover the permission; after a refusal, those that cover a part of it
 * @param firstGap after a refusal of a permission that is covered in part: the first text, in the order of keys, that is not
 *     covered
 * @param unusable grants of the verb that need a claim which is missing or unusable
 */
public record Decision(
        boolean allowed,
        Permission permission,
        long rulesRevision,
        boolean byRoles,
        List<Basis> grants,
        Optional<String> firstGap,
        List<Basis.Unusable> unusable) {
    public Decision {
        grants = List.copyOf(grants);
        unusable = List.copyOf(unusable);
    }
}
