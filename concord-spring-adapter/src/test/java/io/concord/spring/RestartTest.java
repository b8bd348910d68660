package io.concord.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/**
 * Tests an application that restarts within its JVM, as with Spring Boot's devtools: its own classes come from a new class
 * loader, those of libraries from the old one.
 */
@ConcordTest
class RestartTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** A class of the application. */
    public static final class User implements Serializable {
        private static final long serialVersionUID = 1;
        private final String name;

        public User(String name) {
            this.name = name;
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /** Defines the application's class itself and delegates all others to its parent. */
    private static final class ApplicationLoader extends ClassLoader {
        private final ClassLoader classes = RestartTest.class.getClassLoader();

        ApplicationLoader() {
            super(RestartTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            synchronized (getClassLoadingLock(name)) {
                var loaded = findLoadedClass(name);
                if (loaded != null || !name.equals(User.class.getName())) {
                    return loaded == null ? super.loadClass(name, resolve) : loaded;
                }
                return define(name);
            }
        }

        private Class<?> define(String name) {
            try (var bytes = classes.getResourceAsStream(name.replace('.', '/') + ".class")) {
                var all = Objects.requireNonNull(bytes, name).readAllBytes();
                return defineClass(name, all, 0, all.length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        Object user(String name) throws ReflectiveOperationException {
            return loadClass(User.class.getName()).getConstructor(String.class).newInstance(name);
        }
    }

    private final EmbeddedConcord store;

    RestartTest(EmbeddedConcord store) {
        this.store = store;
    }

    /** Runs the work with this context class loader, like the main thread of a restarted application. */
    private static <T> T in(ClassLoader loader, Callable<T> work) throws Exception {
        var thread = Thread.currentThread();
        var ours = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return work.call();
        } finally {
            thread.setContextClassLoader(ours);
        }
    }

    private ConcordCacheManager manager() {
        var properties = new Properties();
        properties.setProperty("concord.client.serial-filter", "io.concord.spring.*");
        return ConcordCacheManager.builder(URI.create(store.address()), properties)
                .build();
    }

    private static ConcordSpringCache users(ConcordCacheManager manager) {
        return Objects.requireNonNull(manager.getConcordCache("users"));
    }

    /**
     * Runs an application and closes it. This is a method of its own so that no variable of the test refers to the class loader.
     */
    private WeakReference<ClassLoader> cameAndWent() throws Exception {
        var loader = new ApplicationLoader();
        in(loader, () -> {
            var manager = manager();
            users(manager).put("alice", loader.user("alice"));
            assertThat(Objects.requireNonNull(users(manager).get("alice", Object.class))
                            .getClass()
                            .getClassLoader())
                    .isSameAs(loader);
            manager.destroy();
            return manager;
        });
        return new WeakReference<>(loader);
    }

    @Test
    void a_restarted_application_reads_old_entries_as_its_new_class() throws Exception {
        cameAndWent();
        var now = new ApplicationLoader();

        in(now, () -> {
            var manager = manager();
            var alice = Objects.requireNonNull(users(manager).get("alice", Object.class));
            assertThat(alice).hasToString("alice");
            assertThat(alice.getClass().getClassLoader()).isSameAs(now);
            manager.destroy();
            return manager;
        });
    }

    @Test
    void two_managers_in_one_jvm_each_read_entries_as_their_own_class() throws Exception {
        var before = new ApplicationLoader();
        var after = new ApplicationLoader();
        var old = in(before, () -> {
            var manager = manager();
            users(manager).put("alice", before.user("alice"));
            return manager;
        });

        var found = in(after, () -> {
            var manager = manager();
            var user = Objects.requireNonNull(users(manager).get("alice", Object.class));
            manager.destroy();
            return user;
        });

        assertThat(found.getClass().getClassLoader()).isSameAs(after);
        assertThat(Objects.requireNonNull(users(old).get("alice", Object.class))
                        .getClass()
                        .getClassLoader())
                .isSameAs(before);
        old.destroy();
    }

    @Test
    void the_classes_of_a_closed_application_can_be_garbage_collected() throws Exception {
        var gone = cameAndWent();

        await().atMost(TIMEOUT).untilAsserted(() -> {
            // The JDK refers to the class that it serialized last until it serializes another.
            ObjectStreamClass.lookup(Duration.class);
            System.gc();
            assertThat(gone.get()).isNull();
        });
    }
}
