package io.concord.spring.cloud;

import static io.concord.spring.cloud.Applications.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.client.Concord;
import io.concord.client.Instance;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.cloud.client.loadbalancer.LoadBalancerUriTools;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.web.reactive.function.client.WebClient;

/** Tests that each address of a server gives a URI that works. */
@ConcordTest
class AddressTest {
    /** The load balancer builds the URI in another way if the request has an escape. */
    private static final List<URI> REQUESTS =
            List.of(URI.create("http://shop/hello"), URI.create("http://shop/hello?name=a%20b"));

    @ParameterizedTest
    @CsvSource({
        "order_service, order-service",
        "order.service, order-service",
        "Order  Service, Order-Service",
        "order-service,"
    })
    void a_name_that_consul_would_change_is_recognised(String name, @Nullable String inConsul) {
        assertThat(OwnRegistration.nameInConsul(name)).isEqualTo(Optional.ofNullable(inConsul));
    }

    /** Returns the wildcard, and all addresses of this machine. Those of IPv6 have a zone. */
    static Stream<String> addressesOfThisMachine() throws SocketException {
        return Stream.concat(
                Stream.of("0.0.0.0", "localhost"),
                NetworkInterface.networkInterfaces()
                        .filter(AddressTest::isUp)
                        .flatMap(NetworkInterface::inetAddresses)
                        .map(InetAddress::getHostAddress));
    }

    private static boolean isUp(NetworkInterface device) {
        try {
            return device.isUp();
        } catch (SocketException e) {
            return false;
        }
    }

    /** @param settings as {@code key=value} */
    private static ConcordRegistration registration(String... settings) {
        var values = new HashMap<String, Object>(Map.of("local.server.port", 8080));
        Stream.of(settings).map(setting -> setting.split("=", 2)).forEach(pair -> values.put(pair[0], pair[1]));
        var environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("test", values));
        var properties = Binder.get(environment).bindOrCreate("concord.discovery", ConcordDiscoveryProperties.class);
        try (var network = new InetUtils(new InetUtilsProperties())) {
            return new OwnRegistration(environment, properties, network).current();
        }
    }

    @ParameterizedTest
    @MethodSource("addressesOfThisMachine")
    void callers_reach_a_server_at_each_address(String address) throws Exception {
        try (var server = new PlainServer(address)) {
            var instance = registration("server.address=" + address, "local.server.port=" + server.port());

            assertThat(Applications.get(instance.getUri()).statusCode()).isEqualTo(200);
            for (var request : REQUESTS) {
                var uri = LoadBalancerUriTools.reconstructURI(instance, request);
                assertThat(Applications.get(uri).statusCode()).isEqualTo(200);
                // Reactor Netty drops the zone of every address.
                if (!InetAddress.getByName(address).isLinkLocalAddress()) {
                    assertThat(WebClient.create()
                                    .get()
                                    .uri(uri)
                                    .retrieve()
                                    .toBodilessEntity()
                                    .block(TIMEOUT))
                            .isNotNull();
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            ::1,                http://[::1]:80
            [2001:db8::7],      http://[2001:db8::7]:80
            2001:db8::7%eth0,   http://[2001:db8::7]:80
            fe80::7%3,          http://[fe80::7%03]:80
            [FE80::7%12],       http://[FE80::7%12]:80
            fe80::7%br-unknown, http://[fe80::7]:80
            ::ffff:10.0.0.7,    http://[::ffff:10.0.0.7]:80
            shop.example.org.,  http://shop.example.org.:80
            """)
    void an_address_from_another_program_gives_a_uri(String address, String uri) {
        var instance = new ConcordRegistration(new Instance("shop", address, 80));

        assertThat(instance.getUri()).hasToString(uri);
        for (var request : REQUESTS) {
            assertThat(LoadBalancerUriTools.reconstructURI(instance, request).toString())
                    .startsWith(uri + "/hello");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "::", "[::]", "0:0:0:0:0:0:0:0", " "})
    void a_wildcard_is_never_registered(String address) {
        assertThat(registration("server.address=" + address, "concord.discovery.address=" + address))
                .isEqualTo(registration());
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            server.ssl.bundle=web,             server.ssl.enabled=true,                 https://shop.example:8080
            server.ssl.key-store=a.p12,        server.ssl.enabled=false,                http://shop.example:8080
            server.ssl.key-store=a.p12,        concord.discovery.metadata.secure=false, http://shop.example:8080
            management.server.ssl.bundle=web,  server.address=127.0.0.1,                http://shop.example:8080
            concord.discovery.port=443,        concord.discovery.metadata.secure=true,  https://shop.example:443
            """)
    void the_settings_decide_about_scheme_and_port(String one, String other, String uri) {
        assertThat(registration("concord.discovery.address=shop.example", one, other)
                        .getUri())
                .hasToString(uri);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"address=http://shop", "address=shop:8080", "address=a b", "port=0", "shutdown-delay-millis=-1"})
    void an_invalid_setting_is_refused_with_its_name(String setting) {
        assertThatThrownBy(() -> registration("concord.discovery." + setting))
                .rootCause()
                .hasMessageContainingAll(setting.split("=", 2));
    }

    @Test
    @Tag("wide")
    void a_server_with_tls_is_called_with_https(EmbeddedConcord store, Concord concord, @TempDir Path files)
            throws Exception {
        var keys = files.resolve("shop.p12").toString();
        var keytool = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        keytool.command()
                .addAll(List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=shop", "-ext", "san=ip:127.0.0.1"));
        keytool.command().addAll(List.of("-keystore", keys, "-storepass", "secret"));
        assertThat(keytool.start().waitFor()).isZero();
        var bundle = "--spring.ssl.bundle.jks.";
        try (var applications = new Applications(store)) {
            var shop = applications.start(
                    "shop",
                    "--concord.discovery.service-name=safe-shop",
                    "--server.ssl.bundle=web",
                    bundle + "web.keystore.location=file:" + keys,
                    bundle + "web.keystore.password=secret",
                    bundle + "caller.truststore.location=file:" + keys,
                    bundle + "caller.truststore.password=secret");
            var tls = shop.getBean(SslBundles.class).getBundle("caller").createSslContext();

            var found = await().atMost(TIMEOUT)
                    .until(() -> new ConcordDiscoveryClient(concord).getInstances("safe-shop"), all -> !all.isEmpty());

            var request = HttpRequest.newBuilder(found.get(0).getUri().resolve("/hello"))
                    .build();
            var response = HttpClient.newBuilder()
                    .sslContext(tls)
                    .build()
                    .send(request, HttpResponse.BodyHandlers.discarding());
            assertThat(response.statusCode()).isEqualTo(200);
        }
    }
}
