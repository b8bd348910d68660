package io.concord.server.http.access;

import static io.concord.server.json.JsonFactory.JSON;
import static io.concord.server.json.JsonFactory.array;

import io.concord.core.access.Grantee;
import io.concord.core.access.Rule;
import io.concord.core.access.StoredRule;
import io.concord.server.http.json.JsonMembers;
import io.concord.server.service.RequestFailure;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** Access rules as JSON objects. */
final class RuleJson {
    private static final String NAME = "name";
    private static final String REVISION = "revision";
    private static final String GROUPS = "groups";
    private static final String SUBJECTS = "subjects";
    private static final String ANYBODY = "anybody";
    private static final String GRANTS = "grants";
    private static final String ISSUER = "issuer";
    private static final String SUBJECT = "subject";

    private RuleJson() {}

    /** Returns the revision that the rule had when it was read; empty if the JSON has none, as in a rule written by hand. */
    static OptionalLong revision(JsonObject body) {
        return body.containsKey(REVISION)
                ? OptionalLong.of(JsonMembers.number(body, REVISION, 0))
                : OptionalLong.empty();
    }

    static Rule read(String name, JsonObject body) {
        JsonMembers.requireKnown(body, "a rule", Set.of(NAME, REVISION, GROUPS, SUBJECTS, ANYBODY, GRANTS));
        if (body.containsKey(NAME) && !JsonMembers.string(body, NAME).equals(name)) {
            throw RequestFailure.invalid("'" + NAME + "' in the body is not the name in the path, '" + name + "'");
        }
        var grantees = new ArrayList<Grantee>();
        JsonMembers.strings(body, GROUPS).forEach(group -> grantees.add(new Grantee.Group(group)));
        if (body.containsKey(SUBJECTS)) {
            subjects(body.get(SUBJECTS)).forEach(grantees::add);
        }
        if (JsonMembers.bool(body, ANYBODY, false)) {
            grantees.add(Grantee.Anybody.INSTANCE);
        }
        if (grantees.isEmpty()) {
            throw RequestFailure.invalid("a rule must grant to '" + GROUPS + "', to '" + SUBJECTS
                    + "', or to every caller ('" + ANYBODY + "': true); name at least one");
        }
        return new Rule(name, grantees, GrantJson.read(body, GRANTS));
    }

    /** Parses the subjects: each is a string, or an object that also names the issuer. */
    private static List<Grantee> subjects(JsonValue value) {
        if (!(value instanceof JsonArray array)) {
            throw RequestFailure.invalid("'" + SUBJECTS + "' must be an array");
        }
        return array.stream().map(RuleJson::subject).toList();
    }

    private static Grantee subject(JsonValue value) {
        if (value instanceof JsonString text) {
            return new Grantee.Subject("", JsonMembers.wellFormed(SUBJECTS, text.getString()));
        }
        var object = JsonMembers.object(value, "each element of '" + SUBJECTS + "' that is not a string");
        JsonMembers.requireKnown(object, "a subject", Set.of(ISSUER, SUBJECT));
        return new Grantee.Subject(JsonMembers.string(object, ISSUER), JsonMembers.string(object, SUBJECT));
    }

    /** Returns the rule in the form that {@link #read} accepts, with its name and revision. */
    static JsonObjectBuilder described(StoredRule stored) {
        var rule = stored.rule();
        var groups = JSON.createArrayBuilder();
        var subjects = JSON.createArrayBuilder();
        var anybody = false;
        for (var grantee : rule.grantees()) {
            if (grantee instanceof Grantee.Group group) {
                groups.add(group.name());
            } else if (grantee instanceof Grantee.Subject one && one.issuer().isEmpty()) {
                subjects.add(one.subject());
            } else if (grantee instanceof Grantee.Subject one) {
                subjects.add(
                        JSON.createObjectBuilder().add(ISSUER, one.issuer()).add(SUBJECT, one.subject()));
            } else {
                anybody = true;
            }
        }
        return JSON.createObjectBuilder()
                .add(NAME, rule.name())
                .add(REVISION, stored.revision())
                .add(GROUPS, groups)
                .add(SUBJECTS, subjects)
                .add(ANYBODY, anybody)
                .add(GRANTS, array(rule.grants(), GrantJson::described));
    }
}
