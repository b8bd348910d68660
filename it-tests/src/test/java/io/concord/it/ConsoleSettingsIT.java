package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.net.URI;
import org.junit.jupiter.api.Test;

/** Tests the console's requests on nodes with other settings than the defaults. */
@BesideSharedCluster
class ConsoleSettingsIT {
    @Test
    void a_provider_is_named_to_the_page_and_allowed_by_its_policy() throws IOException {
        try (var host = EmbeddedHost.start(EmbeddedConcord.builder()
                .setting("concord.console.client-id", "console")
                .setting("concord.console.issuer", "https://login.example.com:8443/realms/staff")
                .setting("concord.console.audience", "concord")
                .setting("concord.console.provider-origins", "https://tokens.example.com"))) {
            var browser = new Client(URI.create(host.store().console()), null);

            assertThat(Client.json(browser.send("GET", "settings.json", null))).isEqualTo(Client.json("""
                    {"provider":{"issuer":"https://login.example.com:8443/realms/staff",
                      "clientId":"console","scope":"openid","audience":"concord"}}"""));
            assertThat(Client.header(browser.send("GET", "", null), "Content-Security-Policy"))
                    .endsWith("connect-src 'self' https://login.example.com:8443 https://tokens.example.com");
        }
    }

    @Test
    void a_console_that_is_switched_off_has_no_files() throws IOException {
        try (var host = EmbeddedHost.start(EmbeddedConcord.builder().setting("concord.console.enabled", "false"))) {
            var browser = new Client(host.endpoint(), null);

            for (var path : new String[] {"/console", "/console/", "/console/settings.json", "/console/icon.svg"}) {
                assertThat(browser.send("GET", path, null).statusCode())
                        .as(path)
                        .isEqualTo(404);
            }
        }
    }

    @Test
    void without_authentication_the_page_is_an_administrator_also_behind_a_proxy() throws IOException {
        try (var host = EmbeddedHost.start(EmbeddedConcord.builder().setting("concord.auth.enabled", "false"))) {
            var browser = new Client(host.endpoint(), null);

            var direct = browser.put("a", "1", "Origin", host.endpoint().toString());
            var proxied = browser.put("b", "1", "Origin", "https://proxy.example.com", "Sec-Fetch-Site", "same-origin");

            assertThat(direct.statusCode()).isEqualTo(201);
            assertThat(proxied.statusCode()).isEqualTo(201);
            assertThat(Client.json(browser.send("GET", SelfIT.SELF, null)).getBoolean("admin"))
                    .isTrue();
        }
    }

    @Test
    void without_a_majority_the_page_loads_and_learns_its_permissions() throws IOException {
        try (var host = EmbeddedHost.start()) {
            var browser = new Client(host.endpoint(), host.store().token());

            host.store().makeUnavailable();

            assertThat(browser.send("GET", "/console/", null).statusCode()).isEqualTo(200);
            assertThat(browser.send("GET", SelfIT.SELF, null).statusCode()).isEqualTo(200);
        }
    }
}
