package io.concord.openfeature;

import dev.openfeature.sdk.Value;
import io.concord.core.flags.Node;
import io.concord.core.flags.Numbers;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** The value of a variant in each type for which a caller can ask. A type that cannot hold the value exactly has null. */
record Variant(
        Value value,
        @Nullable Integer asInteger,
        @Nullable Long asLong,
        @Nullable Double asDouble) {

    static Variant of(Node json) {
        var value = SdkValues.value(json);
        return json.value() instanceof BigDecimal number
                ? new Variant(value, Numbers.asInteger(number), Numbers.asLong(number), Numbers.asDouble(number))
                : new Variant(value, null, null, null);
    }

    @Nullable Boolean asBoolean() {
        return value.asBoolean();
    }

    @Nullable String asString() {
        return value.asString();
    }
}
