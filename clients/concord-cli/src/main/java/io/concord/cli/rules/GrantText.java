package io.concord.cli.rules;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.util.Arrays;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Reads and writes a grant in the form {@code read,write:shop:carts/**}. The verbs can also be separated by plus signs, for places
 * where a comma separates other things. Everything after the second colon is the key. If the namespace has a colon, two colons
 * separate the parts: {@code read::shop:eu::carts/**}. The cluster checks the values.
 */
public final class GrantText implements ITypeConverter<JsonObject> {
    private static final Pattern GRANT = Pattern.compile("([^:]+)(:++)(.+?)\\2(.+)", Pattern.DOTALL);

    @Override
    public JsonObject convert(String text) {
        var parts = GRANT.matcher(text);
        if (!parts.matches()) {
            throw new TypeConversionException("'" + text
                    + "' is not a grant; write VERBS:NAMESPACE:KEY such as read,write:shop:carts/** or read:*:**, and"
                    + " VERBS::NAMESPACE::KEY if the namespace has a colon");
        }
        var verbs = Json.createArrayBuilder();
        Arrays.stream(parts.group(1).split("[,+]", -1)).map(String::strip).forEach(verbs::add);
        return Json.createObjectBuilder()
                .add("namespace", parts.group(3))
                .add("key", parts.group(4))
                .add("verbs", verbs)
                .build();
    }

    /** Returns the text of a grant as the cluster returns it. */
    public static String of(JsonObject grant) {
        var namespace = grant.getString("namespace");
        var colon = namespace.contains(":") ? "::" : ":";
        return String.join("+", grant.getJsonArray("verbs").getValuesAs(JsonString::getString))
                + colon
                + namespace
                + colon
                + grant.getString("key");
    }
}
