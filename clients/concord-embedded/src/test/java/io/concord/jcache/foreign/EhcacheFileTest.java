package io.concord.jcache.foreign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.jcache.api.InvalidSettingsException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.cache.Cache;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.expiry.CreatedExpiryPolicy;
import javax.cache.expiry.Duration;
import javax.cache.expiry.ExpiryPolicy;
import javax.cache.expiry.ModifiedExpiryPolicy;
import javax.cache.expiry.TouchedExpiryPolicy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EhcacheFileTest extends OpeningFixture {
    private static final String HOUR = "<expiry><ttl unit='hours'>1</ttl></expiry>";

    private Cache<Object, Object> prices(String contents, String... settings) {
        return manager(file("<cache alias='prices'>" + contents + "</cache>"), settings)
                .getCache("prices");
    }

    @ParameterizedTest
    @ValueSource(strings = {"values=local", "values=shared"})
    void a_cache_completes_its_template(String values) {
        var manager = manager(file("""
                <cache alias='prices' uses-template='base'><value-type>java.lang.String</value-type></cache>
                <cache-template name='base'>
                  <key-type> java.lang.String </key-type><value-type>java.lang.Long</value-type>
                  <expiry><ttl>3600</ttl></expiry>
                </cache-template>
                <cache-template name='unused'><loader-writer/></cache-template>
                """), values);

        assertThat(manager.getCacheNames()).containsExactly("prices");
        assertThat(manager.getCache("base")).isNull();
        assertThatThrownBy(() -> manager.getCache("prices", String.class, Long.class))
                .isInstanceOf(ClassCastException.class);
        assertThat(manager.getCache("prices", String.class, String.class)).isNotNull();
        assertExpiresAfterAnHour(manager.getCache("prices"));
    }

    @Test
    void types_may_be_arrays_and_nested_classes() {
        var configured =
                configuration(prices("<key-type>java.lang.Thread.State</key-type><value-type>byte[][]</value-type>"));

        assertThat(configured.getKeyType()).isEqualTo(Thread.State.class);
        assertThat(configured.getValueType()).isEqualTo(byte[][].class);
    }

    @Test
    void times_are_rounded_up_and_may_be_system_properties() {
        assertThat(expiry("<tti unit='days'>${java.specification.version}</tti>"))
                .isEqualTo(new TouchedExpiryPolicy(
                        new Duration(TimeUnit.DAYS, Runtime.version().feature())));
        assertThat(expiry("<ttl unit='nanos'>1</ttl>"))
                .isEqualTo(new ModifiedExpiryPolicy(new Duration(TimeUnit.MILLISECONDS, 1)));
        assertThat(expiry("<ttl unit='days'>99999999999999999999</ttl>"))
                .isEqualTo(expiry("<none/>"))
                .isEqualTo(new ModifiedExpiryPolicy(Duration.ETERNAL));
    }

    private ExpiryPolicy expiry(String rule) {
        return configuration(prices("<expiry>" + rule + "</expiry>"))
                .getExpiryPolicyFactory()
                .create();
    }

    @ParameterizedTest
    @ValueSource(strings = {"<ttl>5</ttl>", "<none/>", "<class>com.acme.AtMidnight</class>"})
    void the_clients_time_to_live_overrides_the_file(String rule) {
        assertExpiresAfterAnHour(prices("<expiry>" + rule + "</expiry>", "caches.pri*.time-to-live=1h"));
    }

    @Test
    void templates_and_switches_apply_to_created_caches_except_hibernates_timestamps() {
        var manager = manager(file("""
                <service><j:defaults default-template='hourly' enable-statistics='true'>
                  <j:cache name='codes' template='quiet'/>
                </j:defaults></service>
                <cache-template name='hourly'>%s</cache-template>
                <cache-template name='quiet'><j:mbeans enable-statistics='false' enable-management='1'/></cache-template>
                """.formatted(HOUR)), "values=local");
        var daily =
                new MutableConfiguration<>().setExpiryPolicyFactory(CreatedExpiryPolicy.factoryOf(Duration.ONE_DAY));
        var timestamps = manager.createCache("default-update-timestamps-region", new MutableConfiguration<>());
        timestamps.put("Book", 1);

        var prices = manager.createCache("prices", daily);
        var codes = manager.createCache("codes", daily);

        assertExpiresAfterAnHour(prices);
        assertThat(timestamps.get("Book")).isEqualTo(1);
        assertThat(configuration(prices).isStatisticsEnabled()).isTrue();
        assertThat(configuration(prices).isStoreByValue()).isTrue();
        assertThat(configuration(codes)).isEqualTo(daily.setManagementEnabled(true));
    }

    @Test
    void a_local_cache_keeps_any_object_until_another_instance_removes_it() {
        var prices = prices("<heap>10</heap>", "values=local");
        var price = new Object();
        prices.put("tea", price);
        assertThat(prices.get("tea")).isSameAs(price);

        prices("<heap>10</heap>", "values=local").remove("tea");

        assertThat(prices.get("tea")).isNull();
        assertThat(warnings).noneMatch(line -> line.contains("prices"));
    }

    @Test
    void without_a_setting_the_values_are_shared_and_the_log_has_one_hint() {
        var manager = manager(file("<cache alias='prices'/><cache alias='codes'/>"));

        manager.getCache("prices").put("tea", 3);
        manager.getCache("codes");

        assertThat(warnings).filteredOn(line -> line.contains("values=local")).hasSize(1);
        assertThat(prices("").get("tea")).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<value-type copier='org.ehcache.impl.copy.SerializingCopier'/>",
                "<resources><offheap unit='MB'>1</offheap></resources>",
                "<resources><heap>5</heap><disk unit='MB' persistent='true'>9</disk></resources>",
                "<resources><heap>5</heap><clustered xmlns='http://www.ehcache.org/v3/clustered'/></resources>"
            })
    void copied_or_lasting_entries_stay_shared(String contents) {
        assertThat(configuration(prices(contents, "values=local")).isStoreByValue())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            <heap>5</heap> | values=local | 5 | 5
            <heap>5</heap> | values=local caches.prices.max-entries=9 | 9 | 9
            <heap>5</heap> | caches.prices.evictable=true | 1 | 5
            <heap unit="kB">8</heap> | values=local | 1 | 8
            <heap unit="kB">8</heap> | caches.prices.evictable=true | 1 | 8
            <heap unit="kB">8</heap> | values=local caches.prices.store-by-value=true | 20 | 20
            <resources><heap>5</heap><offheap unit="MB">100</offheap></resources> | values=local | 20 | 20
            <resources><heap>5</heap><offheap unit="MB">100</offheap></resources> | caches.prices.evictable=true | 20 | 20
            """)
    void the_largest_tier_limits_a_local_or_evictable_cache(String size, String settings, int min, int max) {
        assertKeepsOfTwenty(prices(size, settings.split(" ", -1)), min, max);
    }

    @Test
    void a_size_evicts_no_shared_state() {
        assertKeepsOfTwenty(prices("<heap>5</heap>"), 20, 20);
        assertThat(warnings).anyMatch(line -> line.contains("concord.client.caches.prices.evictable=true"));
    }

    @Test
    void the_log_names_the_ignored_parts() {
        manager(
                file(
                        "<persistence directory='${unset}'/><cache alias='prices'><eviction-advisor>a.B</eviction-advisor></cache>"));

        assertThat(warnings).anyMatch(line -> line.contains("<persistence>, <eviction-advisor>"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            <loader-writer><class>a.B</class></loader-writer> | CacheWriter
            <listeners><listener/></listeners> | CacheEntryListener
            <expiry><class>a.B</class></expiry> | concord.client.caches.prices.time-to-live
            <xa-store xmlns="http://www.ehcache.org/v3/tx"/> | <tx:xa-store>
            <ttl>5</ttl> | <ttl> is unknown
            <expiry><ttl units="hours">5</ttl></expiry> | unknown attribute
            <expiry><ttl unit="weeks">5</ttl></expiry> | weeks
            <expiry><ttl>5</ttl><tti>5</tti></expiry> | exactly one
            <heap>1,000</heap> | whole number
            <heap>0</heap> | positive
            <heap>${shop.heap}</heap> | shop.heap
            <heap>1</heap><heap>2</heap> | twice
            <key-type>com.acme.Missing</key-type> | com.acme.Missing
            </cache><cache alias="prices"> | repeats
            </cache><cache alias="codes" uses-template="absent"> | absent
            <heap> | heap
            """)
    void a_part_that_would_change_results_is_refused_with_its_line(String contents, String message) {
        assertThatThrownBy(() -> prices(contents, "ignore-foreign-uri=true"))
                .isInstanceOf(InvalidSettingsException.class)
                .hasMessageContainingAll(".cfg, line 2", message);
    }

    @Test
    void a_mistake_in_the_file_comes_first() {
        var file = file("<cache alias='prices'><haep>10</haep></cache>");

        assertThatThrownBy(() -> manager(file)).hasMessageMatching("file:\\S+, line 2: <haep> .*");
        assertThatThrownBy(() -> manager(file, "timeout-millis=soon"))
                .message()
                .containsSubsequence("2 problems", "haep", "timeout-millis");
    }

    @Test
    void the_disk_tiers_of_all_files_share_a_tenth_of_the_heap() {
        // Each entry counts the whole array, so the test needs little memory. A load needs no digest of it.
        var value = new byte[(int) (Runtime.getRuntime().maxMemory() / 500)];
        var keys = IntStream.range(0, 40).boxed().collect(Collectors.toSet());
        Consumer<Cache<Object, Object>> load =
                cache -> keys.stream().filter(key -> cache.get(key) == null).forEach(key -> cache.put(key, value));
        var caches = Stream.of("a", "b", "c")
                .map(prefix -> prices(
                        "<resources><heap>2</heap><disk unit='TB'>1</disk></resources>",
                        "values=local",
                        "put-after-miss=load",
                        "cache-prefix=" + prefix))
                .toList();

        // A change waits for the lease, without which no load is stored.
        caches.forEach(cache -> cache.remove(0));
        caches.forEach(load);

        assertThat(caches.stream().map(cache -> cache.getAll(keys).size())).allMatch(size -> size >= 17 && size <= 20);

        caches.get(0).close();
        caches.get(1).getCacheManager().close();
        load.accept(caches.get(2));

        assertThat(caches.get(2).getAll(keys).keySet()).hasSize(40);
    }
}
