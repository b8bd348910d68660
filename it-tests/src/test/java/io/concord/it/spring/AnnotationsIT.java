package io.concord.it.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.it.Host;
import io.concord.it.OnEmbeddedHost;
import io.concord.spring.ConcordCacheManager;
import io.concord.spring.Threads;
import java.util.concurrent.TimeUnit;
import javax.cache.Caching;
import javax.cache.configuration.MutableConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.cache.jcache.JCacheCacheManager;

/** Tests the caching annotations of Spring and of JSR-107 in applications on the embedded server. */
@OnEmbeddedHost
class AnnotationsIT {

    /** The tests for both cache managers: the adapter's and Spring's own for JCache. */
    abstract static class Annotations {
        final Application application;
        final Library library;

        Annotations(Application application) {
            this.application = application;
            library = application.library();
            library.forgetAll();
        }

        @AfterEach
        void close() {
            application.close();
        }

        @Test
        void a_cacheable_method_is_called_once_for_each_argument() {
            assertThat(library.title(7)).isEqualTo("title of 7");
            assertThat(library.title(7)).isEqualTo("title of 7");
            assertThat(library.title(8)).isEqualTo("title of 8");

            assertThat(library.asked()).isEqualTo(2);
        }

        @Test
        void ten_threads_call_a_synchronized_method_once() {
            var titles = Threads.ten(number -> library.titleOnce(7));

            assertThat(titles).containsOnly("title of 7");
            assertThat(library.asked()).isEqualTo(1);
        }

        @Test
        void null_results_and_keys_of_several_arguments_are_cached() {
            assertThat(library.lentTo("alice", 7)).isNull();
            assertThat(library.lentTo("alice", 7)).isNull();
            assertThat(library.lentTo("bob", 7)).isNull();

            assertThat(library.asked()).isEqualTo(2);
        }

        @Test
        void a_put_value_is_found_and_an_evicted_one_is_computed_again() {
            library.rename(7, "another");
            assertThat(library.title(7)).isEqualTo("another");

            library.forget(7);

            assertThat(library.title(7)).isEqualTo("title of 7");
        }

        @Test
        void evicting_all_entries_empties_the_cache() {
            library.title(7);
            library.title(8);

            library.forgetAll();
            library.title(7);
            library.title(8);

            assertThat(library.asked()).isEqualTo(4);
        }

        @Test
        void methods_with_jsr_107_annotations_are_cached() {
            assertThat(library.titleByStandard(7)).isEqualTo("title of 7");
            assertThat(library.titleByStandard(7)).isEqualTo("title of 7");

            assertThat(library.asked()).isEqualTo(1);
        }
    }

    @Nested
    class ByTheAdapter extends Annotations {
        ByTheAdapter(Host host) {
            super(Application.of(() -> {
                var connection = Connection.to(host);
                return ConcordCacheManager.builder(connection.uri(), connection.properties())
                        .build();
            }));
        }

        @Test
        void a_method_that_returns_a_future_is_called_once() throws Exception {
            assertThat(library.titleLater(7).get(30, TimeUnit.SECONDS)).isEqualTo("title of 7");
            assertThat(library.titleLater(7).get(30, TimeUnit.SECONDS)).isEqualTo("title of 7");

            assertThat(library.asked()).isEqualTo(1);
        }

        @Test
        void ten_threads_call_a_synchronized_method_that_returns_a_future_once() throws Exception {
            var titles = Threads.ten(number -> library.titleOnceLater(7));

            for (var title : titles) {
                assertThat(title.get(30, TimeUnit.SECONDS)).isEqualTo("title of 7");
            }
            assertThat(library.asked()).isEqualTo(1);
        }
    }

    @Nested
    class ByJCache extends Annotations {
        ByJCache(Host host) {
            super(Application.of(() -> {
                var connection = Connection.to(host);
                var manager = Caching.getCachingProvider()
                        .getCacheManager(
                                connection.uri(), AnnotationsIT.class.getClassLoader(), connection.properties());
                if (manager.getCache(Library.BOOKS) == null) {
                    manager.createCache(Library.BOOKS, new MutableConfiguration<>());
                }
                return new JCacheCacheManager(manager);
            }));
        }
    }
}
