package io.concord.it.spring;

import io.concord.it.Host;
import io.concord.it.OnEmbeddedHost;
import io.concord.spring.ConcordCacheManager;
import io.concord.spring.ConcordCacheManagerBuilder;
import io.concord.spring.TagsContract;

/** Runs the contract tests for tags of Spring caches on the embedded server. */
@OnEmbeddedHost
class TagsContractIT extends TagsContract {
    private final Connection connection;

    TagsContractIT(Host host) {
        connection = Connection.to(host);
    }

    @Override
    protected ConcordCacheManagerBuilder builder() {
        return ConcordCacheManager.builder(connection.uri(), connection.properties());
    }
}
