package catalog;

import io.concord.cdi.NamedCache;
import io.concord.client.Concord;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.Caching;
import javax.cache.annotation.CacheDefaults;
import javax.cache.annotation.CacheKey;
import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheResult;
import javax.cache.annotation.CacheValue;

/** The application of CdiContract. {@code /catalog/tea?put=1&get=2} runs these steps for the item, and answers with what they read. */
@WebServlet("/catalog/*")
public class Catalog extends HttpServlet {
    @Inject Prices prices;
    @Inject Stock stock;
    @Inject CacheManager manager;
    @Inject UserTransaction transaction;
    @Inject Concord concord;

    public record Price(String amount) implements Serializable {}

    public record Changed(Runnable listener) {}

    @ApplicationScoped
    @CacheDefaults(cacheName = "prices")
    public static class Prices {
        @Inject @NamedCache("prices") Cache<String, Price> cache;
        @Inject Event<Changed> events;

        @CacheResult
        public Price get(@CacheKey String item, String inDatabase) {
            return new Price(inDatabase);
        }

        @CachePut
        public void put(String item, @CacheValue Price price) {}

        @CacheRemove
        public void remove(String item) {}

        @Transactional
        @CacheRemove
        public void change(@CacheKey String item, Runnable listener) {
            events.fire(new Changed(listener));
        }

        @Transactional
        @CacheRemove(afterInvocation = false)
        public void removeFirst(@CacheKey String item, Runnable body) {
            body.run();
        }

        void afterCommit(@Observes(during = TransactionPhase.AFTER_SUCCESS) Changed event) {
            event.listener().run();
        }

        @PreDestroy
        void stop() {
            cache.put("farewell", new Price("stopped"));
        }
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        var item = request.getPathInfo().substring(1);
        var read = new ArrayList<Object>();
        try {
            for (var step : request.getQueryString().split("&")) {
                var words = step.split("=");
                Runnable readElsewhere = () -> read.add(CompletableFuture.supplyAsync(
                                () -> prices.get(item, words[1]).amount(), task -> new Thread(task).start())
                        .join());
                switch (words[0]) {
                    case "get" -> read.add(prices.get(item, words[1]).amount());
                    case "other" -> readElsewhere.run();
                    case "change" -> prices.change(item, readElsewhere);
                    case "remove-first" -> prices.removeFirst(item, readElsewhere);
                    case "put" -> prices.put(item, new Price(words[1]));
                    case "remove" -> prices.remove(item);
                    case "remove-directly" -> manager.getCache("prices").remove(item);
                    case "count" -> read.add(stock.count(item, words[1]));
                    case "sell" -> stock.sell(item);
                    case "begin" -> transaction.begin();
                    case "doom" -> transaction.setRollbackOnly();
                    case "commit" -> transaction.commit();
                    case "rollback" -> transaction.rollback();
                    case "create" -> read.add(concord.createNamespace(item));
                    case "provider" -> read.add(Caching.getCachingProvider().getClass().getSimpleName());
                    case "names" -> read.add(Caching.getCachingProvider("io.concord.jcache.ConcordCachingProvider")
                            .getCacheManager()
                            .getCacheNames());
                    default -> throw new IllegalArgumentException(step);
                }
            }
            response.getWriter().print(read);
        } catch (Exception e) {
            e.printStackTrace(response.getWriter());
        }
    }
}
