package io.concord.cli.history;

import io.concord.cli.console.CommandFailure;
import io.concord.core.model.Escaped;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.QueryParameters;
import io.concord.transport.Request;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The subject of a command: a key, a prefix, or one commit. */
record Selection(
        String namespace,
        @Nullable String key,
        @Nullable String prefix,
        @Nullable Long commit) {

    /**
     * Returns this selection if it has exactly one subject.
     *
     * @param choices the arguments of the command that name one, for the message
     */
    Selection checked(String choices) {
        if (Stream.of(key, prefix, commit).filter(Objects::nonNull).count() != 1) {
            throw CommandFailure.usage("give exactly one of " + choices);
        }
        if (commit != null && !isInDefaultNamespace()) {
            throw CommandFailure.usage("--revision means a whole commit, in all namespaces; leave out --namespace");
        }
        return this;
    }

    Request on(Request request) {
        return request.with(QueryParameters.NAMESPACE, isInDefaultNamespace() ? null : namespace)
                .with(QueryParameters.KEY, key)
                .with(QueryParameters.PREFIX, prefix)
                .with(QueryParameters.REVISION, commit);
    }

    private boolean isInDefaultNamespace() {
        return namespace.equals(Namespace.DEFAULT.name());
    }

    /** Returns the subject for messages, escaped. */
    @Override
    public String toString() {
        if (commit != null) {
            return "commit " + commit;
        }
        return Escaped.text((key != null ? "key '" + key : "prefix '" + prefix) + "'"
                + (isInDefaultNamespace() ? "" : " in namespace '" + namespace + "'"));
    }
}
