package shop;

import org.apache.cayenne.configuration.server.ServerRuntime;
import org.apache.cayenne.query.SQLSelect;

/** Caches a query in the group {@code roles}. Cayenne finds its module for JCache on the class path. */
final class Cayenne implements Library {
    private final ServerRuntime runtime = ServerRuntime.builder()
            .jdbcDriver("org.h2.Driver")
            .url("jdbc:h2:mem:shop;INIT=CREATE ALIAS IF NOT EXISTS LOAD_ROW FOR 'shop.Database.load'")
            .build();

    @Override
    public String read() {
        return (String) SQLSelect.dataRowQuery("SELECT LOAD_ROW() AS NAME")
                .sharedCache("roles")
                .selectOne(runtime.newContext())
                .get("NAME");
    }

    @Override
    public void evict() {
        runtime.getDataDomain().getQueryCache().removeGroup("roles");
    }
}
