package io.concord.client.internal.call;

import io.concord.core.protocol.JsonStrings;
import java.util.Base64;
import java.util.Map;

/** Writes a JSON object, member by member. */
public final class JsonWriter {
    private final StringBuilder text = new StringBuilder("{");

    /** Adds a member: a number, a truth value, an object, a list or a map of such values, or anything else as its text. */
    public JsonWriter with(String name, Object value) {
        text.append(text.length() == 1 ? "" : ",");
        text.append(JsonStrings.quoted(name));
        text.append(':');
        write(value);
        return this;
    }

    /** Adds the bytes of a value, in base64 so that they stay as they are. */
    public JsonWriter withValue(byte[] bytes) {
        return with("value", Base64.getEncoder().encodeToString(bytes)).with("encoding", "base64");
    }

    @Override
    public String toString() {
        return text + "}";
    }

    private void write(Object value) {
        if (value instanceof Number || value instanceof Boolean || value instanceof JsonWriter) {
            text.append(value);
        } else if (value instanceof Map<?, ?> map) {
            var object = new JsonWriter();
            map.forEach((name, member) -> object.with(name.toString(), member));
            text.append(object);
        } else if (value instanceof Iterable<?> list) {
            var separator = "[";
            for (var element : list) {
                text.append(separator);
                write(element);
                separator = ",";
            }
            text.append(separator.equals("[") ? "[]" : "]");
        } else {
            text.append(JsonStrings.quoted(value.toString()));
        }
    }
}
