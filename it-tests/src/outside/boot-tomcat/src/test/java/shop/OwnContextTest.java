package shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.TestInstance;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.annotation.DirtiesContext;

/** Starts the application for each test, on a real Tomcat, and the first time before JUnit calls any method of the class. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
@ConcordTest(entries = "config/shop/greeting=servus")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
class OwnContextTest {
    @RepeatedTest(2)
    void a_session_expires(@Value("${greeting}") String greeting, @LocalServerPort int port, EmbeddedConcord store)
            throws Exception {
        var browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/session"))
                .build();
        var session = browser.send(request, BodyHandlers.ofString()).body();
        assertThat(browser.send(request, BodyHandlers.ofString()).body()).isEqualTo(session);

        store.advance(Duration.ofHours(1));

        assertThat(browser.send(request, BodyHandlers.ofString()).body()).hasSameSizeAs(session).isNotEqualTo(session);
        assertThat(greeting).isEqualTo("servus");
    }
}
