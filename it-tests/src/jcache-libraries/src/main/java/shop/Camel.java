package shop;

import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.jcache.JCacheConstants;
import org.apache.camel.component.jcache.policy.JCachePolicy;
import org.apache.camel.impl.DefaultCamelContext;

/** One route caches its result with a policy, and another route evicts through the endpoint of the same cache. */
final class Camel extends RouteBuilder implements Library {
    private final ProducerTemplate routes;

    Camel() {
        var camel = new DefaultCamelContext();
        try {
            camel.addRoutes(this);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
        camel.start();
        routes = camel.createProducerTemplate();
    }

    @Override
    public void configure() {
        var cached = new JCachePolicy();
        cached.setCacheName("roles");
        from("direct:read").policy(cached).setBody(exchange -> new Database.Row(Database.load()));
        from("direct:evict").setHeader(JCacheConstants.KEY, body()).to("jcache:roles?action=REMOVE");
    }

    @Override
    public String read() {
        return routes.requestBody("direct:read", "alice", Database.Row.class).text();
    }

    @Override
    public void evict() {
        routes.sendBody("direct:evict", "alice");
    }
}
