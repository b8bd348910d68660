package shop;

import javax.cache.Caching;
import org.apache.dubbo.cache.filter.CacheFilter;
import org.apache.dubbo.cache.support.jcache.JCacheFactory;
import org.apache.dubbo.common.URL;
import org.apache.dubbo.rpc.Invoker;
import org.apache.dubbo.rpc.RpcInvocation;
import org.apache.dubbo.rpc.proxy.jdk.JdkProxyFactory;

/** Calls a service in this JVM through Dubbo's cache filter. The address only names the cache. */
final class Dubbo implements Library {
    private static final URL SERVICE =
            URL.valueOf("dubbo://127.0.0.1:20880/shop.Roles?cache=jcache&cache.write.expire=600000");

    private final CacheFilter filter = new CacheFilter();
    private final Invoker<Roles> service = new JdkProxyFactory().getInvoker(new Roles(), Roles.class, SERVICE);
    private final RpcInvocation call = new RpcInvocation();

    public static class Roles {
        public Database.Row find(String user) {
            return new Database.Row(Database.load());
        }
    }

    Dubbo() {
        call.setMethodName("find");
        call.setParameterTypes(new Class<?>[] {String.class});
        call.setArguments(new Object[] {"alice"});
        var caches = new JCacheFactory();
        caches.getCache(SERVICE, call);
        filter.setCacheFactory(caches);
    }

    @Override
    public String read() {
        return ((Database.Row) filter.invoke(service, call).getValue()).text();
    }

    /** Dubbo has no eviction, so the application calls JCache. */
    @Override
    public void evict() {
        Caching.getCachingProvider().getCacheManager().getCache("127.0.0.1:20880.shop.Roles.find").remove("alice");
    }
}
