package io.concord.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The addresses of clusters. */
class ClusterAddressTest {
    @Test
    void each_host_becomes_an_endpoint_in_the_given_order() {
        assertThat(parse("concord://h2:9443,h1:9444/").endpoints())
                .containsExactly(URI.create("https://h2:9443"), URI.create("https://h1:9444"));
    }

    @Test
    void hosts_may_be_separated_by_semicolons() {
        assertThat(parse("concord://h1:9443;h2:9443/")).isEqualTo(parse("concord://h1:9443,h2:9443/"));
    }

    @Test
    void the_scheme_concord_http_means_plain_http() {
        assertThat(parse("concord+http://127.0.0.1:9080").endpoints())
                .containsExactly(URI.create("http://127.0.0.1:9080"));
    }

    @Test
    void the_default_port_depends_on_the_scheme() {
        assertThat(parse("concord://h1,h2:9444/").endpoints())
                .containsExactly(URI.create("https://h1:9443"), URI.create("https://h2:9444"));
        assertThat(parse("concord://[::1]/").endpoints()).containsExactly(URI.create("https://[::1]:9443"));
        assertThat(parse("concord+http://h1").endpoints()).containsExactly(URI.create("http://h1:9080"));
    }

    @Test
    void the_path_of_a_uri_applies_to_all_its_hosts() {
        assertThat(parse("concord://h1;h2:9444/apps/concord/").endpoints())
                .containsExactly(
                        URI.create("https://h1:9443/apps/concord"), URI.create("https://h2:9444/apps/concord"));
    }

    @Test
    void each_address_of_a_list_has_its_own_path() {
        assertThat(ClusterAddress.parse("http://h:1/n1,http://h:1/n1/,http://h:1/n2,http://h:1")
                        .endpoints())
                .containsExactly(URI.create("http://h:1/n1"), URI.create("http://h:1/n2"), URI.create("http://h:1"));
    }

    @Test
    void a_duplicate_host_is_one_endpoint() {
        assertThat(parse("concord://h1,h1:9443").endpoints()).hasSize(1);
    }

    @Test
    void an_unsupported_host_is_left_out_if_there_are_others() {
        assertThat(parse("concord+http://concord_n1,h2/").endpoints()).containsExactly(URI.create("http://h2:9080"));
        assertThat(ClusterAddress.parse("http://concord_n1:1, http://h2:2").endpoints())
                .containsExactly(URI.create("http://h2:2"));
    }

    /** As the command line reads the variable {@code CONCORD_ENDPOINTS}, which both share. */
    @Test
    void empty_parts_of_a_list_are_ignored() {
        assertThat(ClusterAddress.parse("http://h1:1, ,http://h2:2,").endpoints())
                .containsExactly(URI.create("http://h1:1"), URI.create("http://h2:2"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClusterAddress.parse(","))
                .withMessageContaining("at least one host");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "http://h1 | the scheme is",
                "concord:h1 | write concord://host:port",
                "concord://h1:0 | not between 1 and 65535",
                "concord://h1:65536 | not between 1 and 65535",
                "concord://h1,,h2 | is not host",
                "concord+http://concord_n1,concord_n2/ | has an underscore in its host name",
                "concord://h1.-a/ | has no valid host name",
                "concord://h1//h2 | must be a context root",
                "concord://h1/a/../b | must be a context root",
                "concord://h1/concord,h2/concord | must be a context root",
                "concord://h1/concord;token=x | must be a context root",
                "concord://h1/concord/v1/ | must end before /v1",
                "concord://h1?x=y | ends after its hosts"
            })
    void an_invalid_address_is_refused_with_the_reason(String uri, String reason) {
        assertThatIllegalArgumentException().isThrownBy(() -> parse(uri)).withMessageContaining(reason);
    }

    @Test
    void a_token_in_the_address_is_refused_and_not_shown() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> parse("concord://user:s3cret@h1/"))
                .withMessageContaining("set the token by property")
                .withMessageNotContaining("s3cret");
    }

    private static ClusterAddress parse(String uri) {
        return ClusterAddress.parse(URI.create(uri));
    }
}
