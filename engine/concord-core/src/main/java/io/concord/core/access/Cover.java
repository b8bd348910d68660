package io.concord.core.access;

import io.concord.core.model.Namespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The grants that cover a permission. They are searched one by one: slower than {@link Access#allows}, but it tells which grants
 * apply.
 *
 * @param grants as few as possible, in the order of the keys that they cover
 * @param firstGap the first text that is not covered, if only a part is
 */
record Cover(List<Basis> grants, Optional<String> firstGap) {
    static Cover of(Permission permission, List<Basis> bases) {
        var concerned = bases.stream()
                .filter(basis -> basis.concerns(permission) && isIn(basis, permission))
                .toList();
        if (permission instanceof Permission.Some) {
            return new Cover(concerned.stream().limit(1).toList(), Optional.empty());
        }
        var wanted = permission instanceof Permission.OneKey one
                ? Span.ofKey(one.at().key().text())
                : Span.of(((Permission.Keys) permission).keys());
        return wanted.isEmpty()
                ? new Cover(concerned.stream().limit(1).toList(), Optional.empty())
                : of(wanted, concerned);
    }

    private static Cover of(Span wanted, List<Basis> bases) {
        var grants = new ArrayList<Basis>();
        var reached = wanted.from();
        while (true) {
            var best = furthest(reached, bases);
            if (best == null) {
                return new Cover(grants, grants.isEmpty() ? Optional.empty() : Optional.of(reached));
            }
            grants.add(best);
            var end = best.span().to();
            if (end == null || !Span.isBefore(end, wanted.to())) {
                return new Cover(grants, Optional.empty());
            }
            reached = end;
        }
    }

    /** Returns the grant that contains the text and reaches furthest beyond it; null if no grant contains it. */
    private static @Nullable Basis furthest(String text, List<Basis> bases) {
        Basis best = null;
        for (var basis : bases) {
            if (basis.span().contains(text) && (best == null || reachesFurther(basis.span(), best.span()))) {
                best = basis;
            }
        }
        return best;
    }

    private static boolean reachesFurther(Span span, Span other) {
        var end = other.to();
        return end != null && (span.to() == null || Span.isBefore(end, span.to()));
    }

    private static boolean isIn(Basis basis, Permission permission) {
        var only = basis.grant().namespace().only();
        return only.isEmpty()
                || (permission instanceof Permission.Some some
                        && some.namespace().isEmpty())
                || namespace(permission).filter(only.get()::includes).isPresent();
    }

    private static Optional<Namespace> namespace(Permission permission) {
        if (permission instanceof Permission.OneKey one) {
            return Optional.of(one.at().namespace());
        }
        return permission instanceof Permission.Some some
                ? some.namespace()
                : ((Permission.Keys) permission).namespace();
    }
}
