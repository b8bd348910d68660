package io.concord.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the sources of the chart's certificates, as far as that needs no API server. */
class ChartCertificatesTest {
    @Test
    void cert_manager_issues_one_certificate_for_both_ports_of_all_pods() {
        var documents =
                withCertManager(Map.of("secrets.extraNames[0]", "kv.example", "secrets.extraNames[1]", "192.0.2.7"));

        var certificate = Manifests.of(documents, "Certificate").get(1).get("spec");
        assertThat(certificate.items("dnsNames"))
                .extracting(Tree::text)
                .contains("concord.concord.svc", "*.concord-members.concord.svc", "kv.example");
        assertThat(certificate.items("ipAddresses")).extracting(Tree::text).contains("192.0.2.7");
        assertThat(certificate.items("usages")).extracting(Tree::text).contains("server auth", "client auth");
        assertThat(mountedSecrets(documents)).containsOnly(certificate.text("secretName"));
    }

    @Test
    void prometheus_trusts_the_authority_of_the_issued_certificate() {
        var documents = withCertManager(Map.of("prometheusOperator.enabled", "true"));

        assertThat(scraping(documents).get("ca/secret").node())
                .isEqualTo(Map.of("name", "concord-certificate", "key", "ca.crt"));
    }

    @Test
    void https_can_keep_the_operators_certificate() {
        var documents = withCertManager(Map.of("https.useSecret", "true", "prometheusOperator.enabled", "true"));

        assertThat(mountedSecrets(documents)).containsExactly("concord-certificate", "concord-https");
        assertThat(scraping(documents).has("ca")).isFalse();
    }

    @Test
    void the_operators_secret_can_have_pem_files() {
        var environment = Manifests.environment(Tree.documents(ChartTest.rendered(Map.of("tls.pem", "true"))), 0);

        Settings.requireKnown(environment);
        assertThat(environment)
                .containsEntry("CONCORD_CLUSTER_TLS_AUTHORITIES", "/concord/tls/ca.crt")
                .doesNotContainKey("CONCORD_CLUSTER_TLS_KEYSTORE");
    }

    @Test
    void values_without_an_effect_are_refused() {
        assertThatThrownBy(() -> withCertManager(Map.of("tls.secret", "mine")))
                .hasMessageContaining("tls.secret is 'mine'");
        assertThatThrownBy(() -> withCertManager(Map.of("https.secret", "mine")))
                .hasMessageContaining("https.useSecret=true");
        assertThatThrownBy(() -> ChartTest.rendered(Map.of("secrets.extraNames[0]", "kv.example")))
                .hasMessageContaining("secrets.extraNames has no effect");
    }

    @Test
    void reused_values_of_the_released_chart_render_as_before() {
        assertThat(ChartTest.rendered(Map.of("secrets", "null", "tls.pem", "null", "https.useSecret", "null")))
                .isEqualTo(ChartTest.rendered(Map.of()));
    }

    private static List<Tree> withCertManager(Map<String, String> values) {
        var all = new HashMap<>(values);
        all.put("secrets.certManager", "true");
        return Tree.documents(ChartTest.rendered(all));
    }

    private static List<String> mountedSecrets(List<Tree> documents) {
        return Manifests.pod(documents).items("spec/volumes").stream()
                .filter(volume -> volume.has("secret"))
                .map(volume -> volume.text("secret/secretName"))
                .toList();
    }

    private static Tree scraping(List<Tree> documents) {
        return Manifests.of(documents, "PodMonitor").get(0).get("spec/podMetricsEndpoints/0/tlsConfig");
    }
}
