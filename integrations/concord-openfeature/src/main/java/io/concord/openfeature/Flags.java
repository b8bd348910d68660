package io.concord.openfeature;

import dev.openfeature.sdk.ErrorCode;
import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.ImmutableMetadata;
import dev.openfeature.sdk.ProviderEvaluation;
import dev.openfeature.sdk.Reason;
import io.concord.client.config.ConfigEntry;
import io.concord.core.flags.Document;
import io.concord.core.flags.Evaluation;
import io.concord.core.flags.Flag;
import io.concord.core.flags.FlagSet;
import io.concord.core.flags.Mistake;
import io.concord.core.flags.SharedRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The compiled flags as of one revision.
 *
 * @param problems a message for each entry that has mistakes
 */
record Flags(Map<String, Served> byKey, List<String> problems) {
    static final Flags NONE = new Flags(Map.of(), List.of());

    private static final long STACK_BYTES = 16 * 1024 * 1024;

    /** A flag with its values in the types of the SDK. */
    record Served(Flag flag, Map<String, Variant> variants, ImmutableMetadata metadata) {
        static Served of(Flag flag) {
            var variants = new HashMap<String, Variant>();
            flag.variants().forEach((name, value) -> variants.put(name, Variant.of(value)));
            return new Served(flag, variants, SdkValues.metadata(flag.json().get(Flag.METADATA)));
        }
    }

    /** Returns the flags of these entries. A flag that has become invalid keeps its last valid definition. */
    Flags next(Map<String, ConfigEntry> entries) {
        // The deepest flag needs about the whole stack of an ordinary thread. An overflow would stop the updates of all
        // flags.
        Executor deep = task -> new Thread(null, task, "concord-flags", STACK_BYTES).start();
        return CompletableFuture.supplyAsync(() -> compiled(entries), deep).join();
    }

    private Flags compiled(Map<String, ConfigEntry> entries) {
        var documents = new HashMap<String, Document>();
        entries.forEach((key, entry) -> documents.put(key, Document.ofJson(entry.value())));
        var read = FlagSet.of(documents);
        var next = new Flags(new HashMap<>(), new ArrayList<>());
        next.report(
                "the shared rules in '" + SharedRules.KEY + "' have mistakes",
                read.shared().mistakes());
        read.flags().forEach((key, flag) -> {
            var last = byKey.get(key);
            boolean keepsLast = !flag.isValid() && last != null && last.flag().isValid();
            next.byKey.put(key, keepsLast && last != null ? last : Served.of(flag));
            next.report("flag '" + key + "' " + effect(flag, keepsLast), flag.mistakes());
        });
        return next;
    }

    private static String effect(Flag flag, boolean keepsLast) {
        if (flag.isValid()) {
            return "has mistakes, so callers may get another variant than intended";
        }
        return keepsLast
                ? "is invalid, so this application keeps its last valid definition until it restarts"
                : "is invalid, so callers get their default values";
    }

    private void report(String effect, List<Mistake> mistakes) {
        if (!mistakes.isEmpty()) {
            var causes = mistakes.stream().map(Mistake::toString).collect(Collectors.joining(". "));
            problems.add((effect + ": " + causes).replaceAll("\\p{Cntrl}", "?"));
        }
    }

    /**
     * Evaluates a flag.
     *
     * @param given the default value of the caller
     * @param type returns the value as the caller wants it; null if it has another type or does not fit
     */
    <T> ProviderEvaluation<T> evaluate(
            String key, T given, @Nullable EvaluationContext context, Function<Variant, @Nullable T> type) {
        var served = byKey.get(key);
        if (served == null) {
            return failed(given, ErrorCode.FLAG_NOT_FOUND, "there is no flag '" + key + "'");
        }
        var result = served.flag().evaluate(SdkValues.attributes(context), System::currentTimeMillis);
        var reason = result.reason().name();
        if (result.reason() == Evaluation.Reason.ERROR) {
            var code = served.flag().isValid() ? ErrorCode.GENERAL : ErrorCode.PARSE_ERROR;
            return new ProviderEvaluation<>(given, null, reason, code, result.error(), served.metadata());
        }
        var variant = served.variants().get(result.variant());
        var value = variant == null ? given : type.apply(variant);
        if (variant != null && value == null) {
            var problem = "flag '" + key + "': the variant '" + result.variant()
                    + "' has another type, or is a number that the requested type cannot hold exactly";
            return new ProviderEvaluation<>(
                    given, null, Reason.ERROR.name(), ErrorCode.TYPE_MISMATCH, problem, served.metadata());
        }
        return new ProviderEvaluation<>(value, result.variant(), reason, null, null, served.metadata());
    }

    /** Returns the default value of the caller, and the reason. */
    static <T> ProviderEvaluation<T> failed(T given, ErrorCode code, String problem) {
        return new ProviderEvaluation<>(given, null, Reason.ERROR.name(), code, problem, null);
    }
}
