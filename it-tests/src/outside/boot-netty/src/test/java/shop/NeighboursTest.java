package shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.client.Concord;
import io.concord.embedded.ConcordTest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.jboss.resteasy.mock.MockDispatcherFactory;
import org.jboss.resteasy.mock.MockHttpRequest;
import org.jboss.resteasy.mock.MockHttpResponse;
import org.jgroups.JChannel;
import org.jgroups.Version;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.web.reactive.function.client.WebClient;

@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
@ConcordTest(entries = "visits=41")
class NeighboursTest {
    @Path("/own")
    public static class OwnResource {
        @GET
        public String get() {
            return "own";
        }
    }

    @Test
    void boot_still_chooses_netty(@Autowired ApplicationContext context, @LocalServerPort int port) {
        var visits = WebClient.create("http://127.0.0.1:" + port + "/visits").get().retrieve().bodyToMono(Long.class);

        assertThat(visits.block()).isEqualTo(42);
        assertThat(((WebServerApplicationContext) context).getWebServer().getClass().getSimpleName())
                .isEqualTo("NettyWebServer");
    }

    @Test
    void the_application_runs_its_own_resteasy(Concord concord) throws Exception {
        var dispatcher = MockDispatcherFactory.createDispatcher();
        dispatcher.getRegistry().addPerRequestResource(OwnResource.class);
        var response = new MockHttpResponse();

        dispatcher.invoke(MockHttpRequest.get("/own"), response);

        assertThat(response.getContentAsString()).isEqualTo("own");
        assertThat(MockHttpRequest.class.getPackage().getImplementationVersion()).startsWith("6.");
        assertThat(concord.entries().listAsync("visits").join()).hasSize(1);
    }

    @Test
    void the_application_runs_its_own_jgroups(Concord concord) throws Exception {
        try (var channel = new JChannel(
                new SHARED_LOOPBACK(), new SHARED_LOOPBACK_PING(), new NAKACK2(), new UNICAST3(), new GMS().joinTimeout(1))) {
            channel.name("own").connect("concord");

            assertThat(channel.getView().size()).isEqualTo(1);
            assertThat(Version.printVersion()).startsWith("4.");
            assertThat(concord.entries().increment("visits", 1)).isEqualTo(42);
        }
    }
}
