package io.concord.cli.flags;

import io.concord.core.flags.Node;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.math.BigDecimal;

/** Converts the values of the evaluator to those of Jakarta JSON. Numbers keep all their digits. */
final class NodeJson {
    private static final JsonProvider JSON = JsonProvider.provider();

    /** As in the answers of the server. Parsers such as that of jq refuse the whole output for a value that is much deeper. */
    private static final int SHOWN_DEPTH_MAX = 100;

    private NodeJson() {}

    /** Returns the value for the output of a command: as a string with its JSON, if it is too deep. */
    static JsonValue shown(Node node) {
        return isDeeper(node, SHOWN_DEPTH_MAX) ? JSON.createValue(of(node).toString()) : of(node);
    }

    private static boolean isDeeper(Node node, int levels) {
        if (!node.isObject() && !node.isList()) {
            return false;
        }
        return levels == 0 || node.parts().stream().anyMatch(part -> isDeeper(part, levels - 1));
    }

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
