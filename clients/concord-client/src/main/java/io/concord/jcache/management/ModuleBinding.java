package io.concord.jcache.management;

import java.io.PrintWriter;
import java.util.spi.ToolProvider;

/**
 * Makes Java load the client from the module path for an application that only requires {@code cache.api}. Java loads a module
 * that provides a service which another module uses. The cache API declares no such use, but {@code java.base} uses tools.
 */
public final class ModuleBinding implements ToolProvider {
    /** Called by the service loader. */
    public ModuleBinding() {}

    @Override
    public String name() {
        return "concord-jcache";
    }

    @Override
    public int run(PrintWriter out, PrintWriter err, String... arguments) {
        out.println("Concord's JCache provider is on the module path.");
        return 0;
    }
}
