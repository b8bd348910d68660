package io.concord.spring.boot;

import static io.concord.spring.boot.ConfiguredShop.DELETED;
import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.encrypt.EncryptorFactory;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.security.crypto.encrypt.TextEncryptor;

/** Compares a running application with one that is started anew, after each of many generated commits. */
@ConcordTest
@Tag("random")
class ConfigSequencesTest {
    private static final TextEncryptor CIPHER = new EncryptorFactory().create("key-of-the-shop");
    private static final List<String> TEXTS = List.of(
            "shop.user",
            "shop.password",
            "shop.home-page",
            "shop.pool.name",
            "shop.limits.eu",
            "shop.limits.us",
            "mail.user",
            "host");

    private final long seed = Long.getLong("random.seed", 1);
    private final Random random = new Random(seed);

    /** Has a nested object and a map without setters, and defaults. */
    public static class Settings {
        private final Pool pool = new Pool();
        private final Map<String, String> limits = new TreeMap<>(Map.of("built-in", "1"));
        private String user = "guest";
        private String password = "none";
        private String homePage = "none";
        private List<String> hosts = List.of("localhost");

        public Pool getPool() {
            return pool;
        }

        public Map<String, String> getLimits() {
            return limits;
        }

        public void setUser(String user) {
            this.user = user;
        }

        public void setPassword(String password) {
            this.password = password;
        }

        public void setHomePage(String homePage) {
            this.homePage = homePage;
        }

        public void setHosts(List<String> hosts) {
            this.hosts = hosts;
        }

        @Override
        public String toString() {
            return List.of(user, password, homePage, hosts, limits, pool.name).toString();
        }
    }

    public static class Pool {
        private String name = "main";

        public void setName(String name) {
            this.name = name;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableConfigurationProperties
    static class Beans {
        @Bean
        @ConfigurationProperties("shop")
        Settings shop() {
            return new Settings();
        }

        @Bean
        @ConfigurationProperties("mail")
        Settings mail(@Value("${host:no host}") String host) {
            var settings = new Settings();
            settings.setUser("postmaster at " + host);
            return settings;
        }

        @Bean
        @RefreshScope
        @ConfigurationProperties("shop")
        Settings scoped() {
            return new Settings();
        }

        @Bean
        @RefreshScope
        Supplier<String> withValue(@Value("${shop.password:none} at ${link}") String text) {
            return () -> text;
        }

        @Bean
        @RefreshScope
        Supplier<String> withEnvironment(Environment environment) {
            var text = Binder.get(environment)
                    .bind("shop.limits", Bindable.mapOf(String.class, String.class))
                    .map(TreeMap::new)
                    .map(Object::toString)
                    .orElse("none");
            return () -> text;
        }

        @Bean
        @RefreshScope
        Supplier<String> withBeans(Settings mail, Supplier<String> withValue) {
            var text = mail + withValue.get();
            return () -> text;
        }

        @Bean
        @RefreshScope
        Supplier<String> withLookup(ObjectProvider<Settings> all) {
            var text = all.stream().map(Settings::toString).sorted().toList().toString();
            return () -> text;
        }
    }

    @Test
    void a_running_application_equals_a_new_one(EmbeddedConcord store, @TempDir Path directory) throws IOException {
        compare(store, directory, 12);
    }

    @Test
    @Tag("long")
    void a_running_application_equals_a_new_one_after_many_commits(EmbeddedConcord store, @TempDir Path directory)
            throws IOException {
        compare(store, directory, 400);
    }

    private void compare(EmbeddedConcord store, Path directory, int commits) throws IOException {
        Files.writeString(directory.resolve("application.properties"), """
                spring.config.import=concord:config/shop/
                shop.password={cipher}%s
                shop.hosts=a,b,c
                shop.limits.eu=local
                link=https://${host:localhost}/
                """.formatted(CIPHER.encrypt("local")));
        String[] arguments = {
            "spring.config.location=" + directory + "/",
            "spring.config.import=",
            "spring.profiles.active=dev",
            "encrypt.key=key-of-the-shop",
            "logging.level.root=warn"
        };
        var history = new ArrayList<Map<String, String>>();
        var present = new ArrayList<String>();
        try (var shop = new ConfiguredShop(store)) {
            shop.commit(Map.of("shop.user", "{cipher}" + CIPHER.encrypt("first"), "%dev.host", "first"));
            present.addAll(List.of("shop.user", "%dev.host"));
            try (var running = shop.start(Beans.class, arguments)) {
                for (int i = 0; i < commits; i++) {
                    history.add(commit(present));
                    shop.change(history.get(i));
                    if (i % 10 == 9) {
                        running.getBean(ContextRefresher.class).refresh();
                    }

                    try (var fresh = shop.start(Beans.class, arguments)) {
                        assertThat(view(running))
                                .as("-Drandom.seed=%d after %s", seed, history)
                                .isEqualTo(view(fresh));
                    }
                }
            }
        }
    }

    private static Map<String, String> view(ConfigurableApplicationContext context) {
        var view = new TreeMap<String, String>();
        List.of("shop", "mail", "scoped")
                .forEach(bean -> view.put(bean, context.getBean(bean).toString()));
        List.of("withValue", "withEnvironment", "withBeans", "withLookup")
                .forEach(bean -> view.put(
                        bean,
                        String.valueOf(context.getBean(bean, Supplier.class).get())));
        TEXTS.forEach(name -> view.put(name, context.getEnvironment().getProperty(name, "absent")));
        return view;
    }

    private Map<String, String> commit(List<String> present) {
        var commit = new HashMap<String, String>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            if (random.nextInt(5) < 2 && !present.isEmpty()) {
                commit.put(oneOf(present), DELETED);
            } else {
                addEntries(commit, oneOf(List.of("", "", "%dev.", "%prod.")));
            }
        }
        // A list with a gap is invalid, so its end goes, too.
        List.copyOf(commit.keySet()).stream()
                .filter(name -> name.endsWith("[0]") && DELETED.equals(commit.get(name)))
                .forEach(name -> commit.put(name.replace("[0]", "[1]"), DELETED));
        present.removeAll(commit.keySet());
        commit.keySet().stream()
                .filter(name -> !DELETED.equals(commit.get(name)))
                .sorted()
                .forEach(present::add);
        return commit;
    }

    private void addEntries(Map<String, String> commit, String profile) {
        var name = oneOf(TEXTS);
        switch (random.nextInt(8)) {
            case 0 -> commit.put(profile + name.replace('.', '/'), value(name));
            case 1 -> commit.put(profile + name.replace("home-page", "homePage"), value(name) + "\n");
            case 2 -> {
                commit.put(profile + "shop.hosts[0]", value(name));
                commit.put(profile + "shop.hosts[1]", random.nextBoolean() ? value(name) : DELETED);
            }
            case 3 ->
                commit.put(
                        oneOf(List.of("application.yaml", "application-dev.yml", "data")),
                        document(": '", "'") + "---\nspring.config.activate.on-profile: "
                                + oneOf(List.of("dev", "prod")) + "\n" + document(": '", "'"));
            case 4 -> commit.put(profile + "application.properties", document("=", ""));
            default -> commit.put(profile + name, value(name));
        }
    }

    private String document(String before, String after) {
        var names = new ArrayList<>(
                TEXTS.stream().filter(name -> random.nextInt(3) == 0).toList());
        IntStream.range(0, random.nextInt(4)).forEach(i -> names.add("shop.hosts[" + i + "]"));
        return names.stream()
                .map(name -> name + before + value(name) + after + "\n")
                .collect(Collectors.joining());
    }

    private String value(String name) {
        var text = "v" + random.nextInt(100);
        return switch (random.nextInt(4)) {
            case 0 -> "{cipher}" + CIPHER.encrypt(text);
            case 1 ->
                name.startsWith("shop.") && !name.startsWith("shop.hosts") && random.nextBoolean()
                        ? "${" + oneOf(List.of("host", "mail.user")) + ":" + text + "}"
                        : text;
            default -> text;
        };
    }

    private String oneOf(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
