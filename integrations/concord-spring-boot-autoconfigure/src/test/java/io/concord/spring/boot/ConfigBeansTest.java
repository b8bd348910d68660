package io.concord.spring.boot;

import static io.concord.spring.boot.ConfiguredShop.DELETED;
import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.properties.ConfigurationPropertiesBeans;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The beans of a running application while entries change. The build runs it with three versions of Spring Cloud. */
@ConcordTest
@ExtendWith(OutputCaptureExtension.class)
@Tag("boot-3")
class ConfigBeansTest {
    private final ConfiguredShop shop;

    ConfigBeansTest(EmbeddedConcord store) {
        shop = new ConfiguredShop(store);
        shop.commit(Map.of("account.user", "alice", "account.pin", "1"));
    }

    @AfterEach
    void close() {
        shop.close();
    }

    /** Lets a test look at the beans in the middle of a change, where another thread would see them only now and then. */
    static class Observer {
        final List<String> created = new CopyOnWriteArrayList<>();
        volatile Runnable inSetter = () -> {};
    }

    public static class Account {
        private final Observer observer;
        String user = "guest";
        private int pin;

        Account(Observer observer) {
            this.observer = observer;
        }

        Account() {
            this(new Observer());
        }

        public String getUser() {
            return user;
        }

        public void setUser(String user) {
            this.user = user;
            observer.inSetter.run();
        }

        public int getPin() {
            return pin;
        }

        public void setPin(int pin) {
            this.pin = pin;
            observer.inSetter.run();
        }

        String login() {
            return user + ":" + pin;
        }
    }

    public static final class FinalAccount extends Account {}

    public static class Connection extends Account implements AutoCloseable {
        @Override
        public void close() {}
    }

    @ConfigurationProperties("account")
    record Immutable(String user) {}

    @ConfigurationProperties("account")
    public static class OfConstructor {
        private final String user;

        OfConstructor(String user) {
            this.user = user;
        }

        String user() {
            return user;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableConfigurationProperties({Immutable.class, OfConstructor.class})
    @Import(Observer.class)
    static class Beans {
        @Bean
        @ConfigurationProperties("account")
        Account account(Observer observer) {
            observer.created.add("account");
            return new Account(observer);
        }

        @Bean
        @RefreshScope
        @ConfigurationProperties("account")
        Account scoped() {
            return new Account();
        }

        @Bean
        @ConfigurationProperties("account")
        FinalAccount finalAccount() {
            return new FinalAccount();
        }

        @Bean
        @ConfigurationProperties("account")
        Connection connection() {
            return new Connection();
        }

        @Bean
        @RefreshScope
        Supplier<String> greeting(@Value("${greeting:hello}") String text, Observer observer) {
            observer.created.add("greeting");
            return () -> text;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Import(Beans.class)
    static class WithOwnRebinder {
        @Bean
        ConfigurationPropertiesRebinder rebinder(ConfigurationPropertiesBeans beans) {
            return new ConfigurationPropertiesRebinder(beans);
        }
    }

    @Test
    void a_bean_keeps_its_values_while_the_new_ones_are_bound() {
        try (var context = shop.start(Beans.class)) {
            var account = context.getBean("account", Account.class);
            Set<String> seen = ConcurrentHashMap.newKeySet();
            context.getBean(Observer.class).inSetter = () -> seen.add(account.getUser() + ":" + account.getPin());

            shop.change(Map.of("account.user", "bob", "account.pin", "2"));
            context.getBean(ContextRefresher.class).refresh();

            assertThat(seen).containsExactlyInAnyOrder("alice:1", "bob:2");
            assertThat(account.user).isEqualTo("bob");
        }
    }

    @Test
    void a_change_leaves_beans_alone_that_do_not_use_it() {
        try (var context = shop.start(Beans.class, "account.pin=7")) {
            var created = context.getBean(Observer.class).created;
            var connection = context.getBean(Connection.class);
            connection.setUser("set by the application");
            created.clear();

            shop.change(Map.of("banner", "sale", "account.unknown", "x", "%prod.greeting", "hi", "account.pin", "2"));
            assertThat(created).isEmpty();
            assertThat(connection.getUser()).isEqualTo("set by the application");

            shop.change("greeting", "good morning");
            assertThat(created).containsExactly("greeting");

            shop.change("account.user", "bob");
            assertThat(created).containsExactly("greeting", "account");
        }
    }

    @Test
    void a_deleted_entry_brings_the_default_back() {
        try (var context = shop.start(Beans.class)) {
            shop.change("account.pin", DELETED);

            assertThat(List.of("account", "scoped", "finalAccount"))
                    .allSatisfy(bean -> assertThat(
                                    context.getBean(bean, Account.class).login())
                            .isEqualTo("alice:0"));
        }
    }

    @Test
    void an_invalid_value_leaves_all_values_of_a_bean_as_they_are(CapturedOutput log) {
        try (var context = shop.start(Beans.class)) {
            var errors = context.getBean(ConfigurationPropertiesRebinder.class).getErrors();

            shop.change(Map.of("account.user", "bob", "account.pin", "s3cret"));
            assertThat(List.of("account", "scoped", "finalAccount"))
                    .allSatisfy(bean -> assertThat(
                                    context.getBean(bean, Account.class).login())
                            .isEqualTo("alice:1"));
            assertThat(log)
                    .contains("bean 'account' keeps its old values", "entry 'config/shop/account.pin'")
                    .doesNotContain("s3cret");
            assertThat(errors).containsKey("account");

            shop.change("account.pin", "2");
            assertThat(context.getBean("account", Account.class).login()).isEqualTo("bob:2");
            assertThat(context.getBean("scoped", Account.class).login()).isEqualTo("bob:2");
            assertThat(errors).isEmpty();
        }
    }

    @Test
    void a_class_with_a_constructor_follows_and_the_log_names_a_record(CapturedOutput log) {
        try (var context = shop.start(Beans.class)) {
            var bean = context.getBean(OfConstructor.class);

            shop.change("account.user", "bob");

            assertThat(bean.user()).isEqualTo("bob");
            assertThat(context.getBean(Immutable.class).user()).isEqualTo("alice");
            assertThat(log).contains("$Immutable' keeps its old values after a change of [account.user]");
        }
    }

    @Test
    void a_bean_that_holds_a_resource_is_bound_in_place() {
        try (var context = shop.start(Beans.class)) {
            var connection = context.getBean(Connection.class);

            shop.change("account.user", "bob");

            assertThat(AopUtils.isAopProxy(connection)).isFalse();
            assertThat(connection.user).isEqualTo("bob");
        }
    }

    @Test
    void a_bean_that_is_never_refreshable_keeps_its_values() {
        try (var context = shop.start(Beans.class, "spring.cloud.refresh.never-refreshable=account")) {
            shop.change("account.user", "bob");

            assertThat(context.getBean("account")).isExactlyInstanceOf(Account.class);
            assertThat(context.getBean("account", Account.class).getUser()).isEqualTo("alice");
        }
    }

    @Test
    void an_application_keeps_a_rebinder_of_its_own() {
        try (var context = shop.start(WithOwnRebinder.class)) {
            shop.change("account.user", "bob");

            assertThat(context.getBean("account")).isExactlyInstanceOf(Account.class);
            assertThat(context.getBean("account", Account.class).getUser()).isEqualTo("bob");
        }
    }

    @Test
    void a_listener_gets_the_names_after_the_beans_have_changed() {
        try (var context = shop.start(Beans.class)) {
            var events = new CopyOnWriteArrayList<String>();
            context.addApplicationListener((ApplicationListener<EnvironmentChangeEvent>) event -> {
                events.add(event.getKeys() + " "
                        + context.getBean("account", Account.class).login());
                throw new IllegalStateException("a listener that fails does not stop the refresh");
            });

            shop.change(Map.of("application.yaml", "greeting: hi", "account.user", "bob"));

            assertThat(events).first().isEqualTo("[account.user, greeting] bob:1");
            assertThat(context.getBean("greeting", Supplier.class).get()).isEqualTo("hi");
        }
    }
}
