package io.concord.server.audit;

import io.concord.core.protocol.JsonStrings;
import java.util.Collection;
import java.util.Optional;

/**
 * An audit event: the members of a JSON object, in the order in which they were added. The text is printable ASCII; all other
 * characters are escaped, so that no key can forge a line or hide in one.
 */
public final class AuditEvent {
    private final StringBuilder members = new StringBuilder();

    public AuditEvent with(String name, String text) {
        name(name);
        members.append(JsonStrings.quotedAscii(text));
        return this;
    }

    public AuditEvent with(String name, long number) {
        name(name).append(number);
        return this;
    }

    public AuditEvent with(String name, boolean flag) {
        name(name).append(flag);
        return this;
    }

    /** Adds the member only if {@code text} is present. */
    public AuditEvent with(String name, Optional<String> text) {
        text.ifPresent(there -> with(name, there));
        return this;
    }

    /** Adds a list of objects. */
    public AuditEvent with(String name, Collection<AuditEvent> list) {
        name(name).append('[');
        var separator = "";
        for (var one : list) {
            members.append(separator).append('{').append(one.members).append('}');
            separator = ",";
        }
        members.append(']');
        return this;
    }

    /** Returns the members as JSON, without the braces around them. */
    String members() {
        return members.toString();
    }

    private StringBuilder name(String name) {
        if (members.length() > 0) {
            members.append(',');
        }
        members.append(JsonStrings.quotedAscii(name));
        return members.append(':');
    }
}
