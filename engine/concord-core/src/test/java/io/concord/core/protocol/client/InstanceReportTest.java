package io.concord.core.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.model.Namespace;
import io.concord.core.protocol.client.CacheCounts.Count;
import java.util.List;
import org.junit.jupiter.api.Test;

class InstanceReportTest {
    private static final Namespace PRICES = new Namespace("prices");
    private static final CacheCounts COUNTS =
            CacheCounts.NONE.with(Count.HITS, 3).with(Count.MISSES, 1);

    @Test
    void a_report_keeps_its_counts_and_any_text() {
        var text = "a \"b\"\\\n";
        var cache = new InstanceReport.Cache(
                PRICES,
                "local",
                List.of(new InstanceReport.Setting("values", text, "default")),
                COUNTS,
                7,
                text,
                true,
                List.of(new InstanceReport.Table(text, 3)),
                InstanceReport.KeyKinds.COMPLEX);
        var report = new InstanceReport(
                new ClientInstance("1f", text, "web-1", 4507, "1.0"),
                2,
                List.of(cache),
                List.of(new InstanceReport.Answer(9, PRICES, text)));

        assertThat(InstanceReportJson.read(InstanceReportJson.write(report), "192.0.2.1"))
                .usingRecursiveComparison()
                .isEqualTo(report);
    }

    @Test
    void an_instance_without_a_host_is_named_by_its_address() {
        var instance = new ClientInstance("1f", "shop", "", 4507, "1.0");
        var json = InstanceReportJson.write(new InstanceReport(instance, 1, List.of(), List.of()));

        assertThat(instance.name()).isEqualTo("shop (pid 4507)");
        assertThat(InstanceReportJson.read(json, "192.0.2.1").instance().name())
                .isEqualTo("shop on 192.0.2.1 (pid 4507)");
    }

    @Test
    void the_name_of_a_client_shows_its_instance_unless_it_is_of_an_earlier_release() {
        var instance = new ClientInstance("1f", "shop #2", "web-1", 4507, "1.0");

        assertThat(ClientInstance.idOf(instance.clientName(5))).isEqualTo("1f");
        assertThat(ClientInstance.nameOf(instance.clientName(5))).isEqualTo(instance.name());
        assertThat(ClientInstance.idOf("4507/1f")).isEqualTo("4507/1f");
        assertThat(ClientInstance.nameOf("4507/1f")).isEqualTo("4507/1f");
    }

    @Test
    void counts_neither_overflow_nor_become_negative() {
        var huge = CacheCounts.of(count -> Long.MAX_VALUE);

        assertThat(CacheCounts.NONE.plus(COUNTS).hitRate()).hasValue(0.75);
        assertThat(huge.plus(huge).hitRate()).hasValue(0.5);
        assertThat(COUNTS.minus(huge).hitRate()).isEmpty();
    }

    @Test
    void a_count_of_a_later_release_is_ignored_and_a_missing_one_is_zero() {
        var json = """
                {"id":"1f","application":"shop","number":1,"caches":[
                {"namespace":"prices","mode":"local","counts":{"hits":3,"misses":1,"droppedOtherwise":2}}]}""";

        assertThat(InstanceReportJson.read(json, "").caches().get(0).counts())
                .usingRecursiveComparison()
                .isEqualTo(COUNTS);
        assertThat(InstanceReportJson.pauseMillis(Json.parse("{}"))).isZero();
    }
}
