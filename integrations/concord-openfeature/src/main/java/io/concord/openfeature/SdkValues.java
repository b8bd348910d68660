package io.concord.openfeature;

import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.ImmutableMetadata;
import dev.openfeature.sdk.MutableStructure;
import dev.openfeature.sdk.Structure;
import dev.openfeature.sdk.Value;
import io.concord.core.flags.Attributes;
import io.concord.core.flags.Node;
import io.concord.core.flags.Numbers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts between the values of the OpenFeature SDK and those of the evaluator. */
final class SdkValues {
    private SdkValues() {}

    static Attributes attributes(@Nullable EvaluationContext context) {
        if (context == null) {
            return name -> null;
        }
        return name ->
                name.equals(Attributes.TARGETING_KEY) ? context.getTargetingKey() : plain(context.getValue(name));
    }

    private static @Nullable Object plain(@Nullable Value value) {
        if (value == null) {
            return null;
        }
        if (value.asObject() instanceof Structure structure) {
            return (Attributes) name -> plain(structure.getValue(name));
        }
        if (value.isList()) {
            return value.asList().stream().map(SdkValues::plain).toList();
        }
        return value.isInstant() ? value.asInstant().toString() : value.asObject();
    }

    static Value value(Node json) {
        if (json.isObject()) {
            var members = new LinkedHashMap<String, Value>();
            for (var member : json.members().entrySet()) {
                members.put(member.getKey(), value(member.getValue()));
            }
            return new Value(new MutableStructure(members));
        }
        if (json.isList()) {
            // Justification: loops, because a stream for each level overflows the stack.
            var elements = new ArrayList<Value>();
            for (var element : json.elements()) {
                elements.add(value(element));
            }
            return new Value(List.copyOf(elements));
        }
        try {
            return new Value(json.plain(SdkValues::number));
        } catch (InstantiationException e) {
            throw new IllegalStateException("the SDK does not accept " + json.type(), e);
        }
    }

    /** Returns the first of int, long and double that holds the number, or else the number itself. 1.0 stays a double. */
    private static Object number(BigDecimal number) {
        var whole = Numbers.asLong(number);
        var near = Numbers.asDouble(number);
        if (whole != null && (number.scale() == 0 || near == null)) {
            var small = Numbers.asInteger(number);
            return small == null ? (Object) whole : (Object) small;
        }
        return near == null ? number : near;
    }

    static ImmutableMetadata metadata(Node json) {
        var metadata = ImmutableMetadata.builder();
        json.members().forEach((key, member) -> {
            var value = member.plain(SdkValues::number);
            if (value instanceof Boolean truth) {
                metadata.addBoolean(key, truth);
            } else if (value instanceof Integer number) {
                metadata.addInteger(key, number);
            } else if (value instanceof Long number) {
                metadata.addLong(key, number);
            } else if (value instanceof Double number) {
                metadata.addDouble(key, number);
            } else if (value != null) {
                metadata.addString(key, value.toString());
            }
        });
        return metadata.build();
    }
}
