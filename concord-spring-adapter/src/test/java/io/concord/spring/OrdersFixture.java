package io.concord.spring;

import io.concord.embedded.ConcordTest;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.support.TransactionTemplate;

/** An application with {@link Orders}. */
@ConcordTest
@Timeout(60)
abstract class OrdersFixture {
    final LateStore store = new LateStore();
    final EmbeddedManager client = new EmbeddedManager(store);
    final ConcordCacheManagerBuilder builder = ConcordCacheManager.builder(client.manager());
    final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    final TransactionTemplate transactions = new TransactionTemplate(new EmptyTransactions());
    volatile UnaryOperator<Object> body = Object::toString;

    @Configuration(proxyBeanMethods = false)
    @EnableCaching
    @EnableAsync
    static class Enabled {}

    Orders start() {
        return start(builder.build());
    }

    Orders start(CacheManager manager) {
        context.register(Enabled.class, ConcordCachePostProcessor.class);
        context.registerBean(CacheManager.class, () -> manager);
        context.registerBean(Orders.class, this::target);
        context.refresh();
        return context.getBean(Orders.class);
    }

    Orders target() {
        return new Orders(key -> body.apply(key));
    }

    @AfterEach
    void close() {
        store.release();
        context.close();
        client.close();
    }
}
