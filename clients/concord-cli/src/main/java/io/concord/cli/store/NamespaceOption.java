package io.concord.cli.store;

import io.concord.core.model.Namespace;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The option for the namespace of a command, for {@code @Mixin}. */
public final class NamespaceOption {
    private static final Pattern PATH_SYNTAX = Pattern.compile("[/\\\\#]|^\\.{0,2}$");

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "Namespace of the entries (default: 'default').")
    private String namespace = Namespace.DEFAULT.name();

    public String name() {
        return namespace;
    }

    /** Returns the path of the entries. */
    public String entries() {
        return below(Routes.KV, "/kv");
    }

    /** Returns the path of the watch. */
    String watch() {
        return below(Routes.WATCH, "/watch");
    }

    private String below(String ofDefault, String suffix) {
        if (namespace.equals(Namespace.DEFAULT.name())) {
            return ofDefault;
        }
        return fitsPath(namespace)
                ? Routes.NAMESPACES + "/" + Request.encoded(namespace) + suffix
                : inQuery(ofDefault, namespace);
    }

    /** Returns whether servers and proxies read the name in a path alike. Hibernate uses names like {@code Shop##NaturalId}. */
    static boolean fitsPath(String namespace) {
        return !PATH_SYNTAX.matcher(namespace).find();
    }

    /** Returns the path with the namespace as a query parameter. */
    static String inQuery(String path, String namespace) {
        return path + "?" + QueryParameters.NAMESPACE + "=" + Request.encoded(namespace);
    }
}
