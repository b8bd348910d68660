package io.concord.server.http.access;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.access.Grant;
import io.concord.core.access.KeyPattern;
import io.concord.core.access.NamespacePattern;
import io.concord.core.access.Verb;
import io.concord.server.http.json.JsonMembers;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Grants as JSON objects: {@code {"namespace":"*","key":"flags/**","verbs":["read","watch"]}}. */
final class GrantJson {
    private static final String NAMESPACE = "namespace";
    private static final String KEY = "key";
    private static final String VERBS = "verbs";
    private static final Set<String> KNOWN = Set.of(NAMESPACE, KEY, VERBS);

    private GrantJson() {}

    /** Returns the grants of a member; none if the member is absent. */
    static List<Grant> read(JsonObject object, String name) {
        return JsonMembers.objects(object, name).stream().map(GrantJson::read).toList();
    }

    private static Grant read(JsonObject grant) {
        JsonMembers.requireKnown(grant, "a grant", KNOWN);
        var verbs = EnumSet.noneOf(Verb.class);
        JsonMembers.strings(grant, VERBS).forEach(verb -> verbs.add(Verb.of(verb)));
        return new Grant(
                new NamespacePattern(JsonMembers.string(grant, NAMESPACE)),
                new KeyPattern(JsonMembers.string(grant, KEY)),
                verbs);
    }

    static JsonObjectBuilder described(Grant grant) {
        return described(grant, grant.key().text());
    }

    /** @param key takes the place of the grant's pattern */
    static JsonObjectBuilder described(Grant grant, String key) {
        var verbs = JSON.createArrayBuilder();
        grant.verbs().forEach(verb -> verbs.add(verb.text()));
        return JSON.createObjectBuilder()
                .add(NAMESPACE, grant.namespace().text())
                .add(KEY, key)
                .add(VERBS, verbs);
    }
}
