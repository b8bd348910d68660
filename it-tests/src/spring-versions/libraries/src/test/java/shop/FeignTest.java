package shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.cloud.openfeign.FeignClientBuilder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;

/** Two instances with a cached client of OpenFeign. The server answers each request with its number. */
class FeignTest {
    private final Instances instances = new Instances();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicReference<Runnable> duringNextRequest = new AtomicReference<>(() -> {});
    private HttpServer server;

    @FeignClient(name = "prices", url = "${prices.url}")
    public interface Prices {
        @Cacheable(cacheNames = "prices", key = "#p0")
        @GetMapping("/prices/{id}")
        String find(@PathVariable long id);

        @CachePut(cacheNames = "prices", key = "#p0")
        @PostMapping("/prices/{id}")
        String save(@PathVariable long id);

        @CacheEvict(cacheNames = "prices", key = "#p0")
        @PostMapping("/changes/{id}")
        void change(@PathVariable long id);
    }

    @EnableAutoConfiguration
    @EnableCaching
    @EnableFeignClients(clients = Prices.class)
    static class Application {}

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            var body = String.valueOf(requests.incrementAndGet()).getBytes(UTF_8);
            duringNextRequest.getAndSet(() -> {}).run();
            exchange.getResponseHeaders().add("Content-Type", "text/plain");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void close() {
        instances.close();
        server.stop(0);
        threads.shutdown();
    }

    @ParameterizedTest
    @CsvSource({"local,true", "local,false", "shared,true", "shared,false"})
    void a_client_has_hits_and_no_stale_value(String preset, boolean isBean) {
        var one = client(preset, isBean);
        var two = client(preset, isBean);
        await().until(() -> one.find(0).equals(one.find(0)) && two.find(0).equals(two.find(0)));

        // A shared result is stored in the background, so the other instance may load it, too.
        int before = requests.get();
        var loaded = List.of(one.find(1), two.find(1), one.find(1), two.find(1));
        assertThat(requests.get() - before).isBetween(1, 2);

        duringNextRequest.set(() -> two.change(2));
        var slow = one.find(2);
        assertThat(one.find(2)).isNotEqualTo(slow);

        var saved = one.save(1);
        assertThat(one.find(1)).isEqualTo(saved);
        assertThat(two.find(1)).isNotIn(loaded);
    }

    private Prices client(String preset, boolean isBean) {
        var url = "http://127.0.0.1:" + server.getAddress().getPort();
        var context = instances.start(Application.class, "concord.cache.preset=" + preset, "prices.url=" + url);
        return isBean
                ? context.getBean(Prices.class)
                : new FeignClientBuilder(context).forType(Prices.class, "prices").url(url).build();
    }
}
