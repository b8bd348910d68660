package io.concord.cli.flags;

import io.concord.openfeature.evaluator.Node;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.math.BigDecimal;

/** Converts the values of the evaluator to those of Jakarta JSON. Numbers keep all their digits. */
final class NodeJson {
    private static final JsonProvider JSON = JsonProvider.provider();

    private NodeJson() {}

    static JsonValue of(Node node) {
        if (node.isObject()) {
            var object = JSON.createObjectBuilder();
            node.members().forEach((name, member) -> object.add(name, of(member)));
            return object.build();
        }
        if (node.isList()) {
            var array = JSON.createArrayBuilder();
            node.elements().forEach(element -> array.add(of(element)));
            return array.build();
        }
        if (node.value() instanceof Boolean truth) {
            return truth ? JsonValue.TRUE : JsonValue.FALSE;
        }
        if (node.value() instanceof BigDecimal number) {
            return JSON.createValue(number);
        }
        return node.value() instanceof String text ? JSON.createValue(text) : JsonValue.NULL;
    }
}
