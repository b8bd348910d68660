package io.concord.spring.session;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.stream.Stream;
import javax.management.BadAttributeValueExpException;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.apereo.cas.client.validation.Assertion;
import org.apereo.cas.client.validation.AssertionImpl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.web.authentication.preauth.PreAuthenticatedAuthenticationToken;
import org.springframework.ui.ModelMap;
import org.springframework.util.SerializationUtils;
import org.springframework.validation.MapBindingResult;

class AttributeCodecTest {
    /** An array with one element, in the form of Java serialization: the length, and the next array. */
    private static final String ONE_ARRAY = "0000000175";

    private static final String EIGHT_MILLION_ELEMENTS = "007a120075";

    private final AttributeCodec codec = new AttributeCodec("", null, null);

    private Object copy(Object value) {
        return requireNonNull(codec.read("value", codec.write("value", value).orElseThrow()));
    }

    @Test
    void the_claims_of_openid_connect_and_the_errors_of_a_form_are_allowed() throws IOException {
        var claims = Map.of("iss", URI.create("https://login.example/").toURL());
        var errors = new MapBindingResult(new HashMap<>(Map.of("age", "x")), "form");
        errors.rejectValue("age", "typeMismatch", new Object[] {"age"}, "no number");

        assertThat(copy(claims)).isEqualTo(claims);
        assertThat(copy(errors)).isEqualTo(errors);
    }

    @Test
    void a_few_bytes_cannot_take_all_memory() {
        var nested = new Object[] {"cart"};
        for (int depth = 0; depth < 90; depth++) {
            nested = new Object[] {nested};
        }
        var bytes = HexFormat.of().formatHex(codec.write("cart", nested).orElseThrow());

        var forged = HexFormat.of().parseHex(bytes.replace(ONE_ARRAY, EIGHT_MILLION_ELEMENTS));

        assertThat(bytes).contains(ONE_ARRAY);
        assertThat(codec.read("cart", forged)).isNull();
    }

    static Stream<Object> valuesOfSpring() throws Exception {
        var authorities = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        authorities.init((KeyStore) null);
        var certificate = ((X509TrustManager) authorities.getTrustManagers()[0]).getAcceptedIssuers()[0];
        return Stream.of(
                TimeZone.getTimeZone("Europe/Paris"),
                Calendar.getInstance(Locale.forLanguageTag("th-TH")),
                new ModelMap("name", "alice"),
                new PreAuthenticatedAuthenticationToken("alice", certificate));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("valuesOfSpring")
    void a_value_that_spring_stores_is_allowed(Object value) {
        assertThat(copy(value)).isEqualTo(value);
    }

    @Test
    void the_user_of_cas_is_allowed() {
        assertThat(((Assertion) copy(new AssertionImpl("alice"))).getPrincipal().getName())
                .isEqualTo("alice");
    }

    /** The exception of a library that is not allowed, and cannot be serialized. */
    static class DirectoryFailure extends AuthenticationException {
        private static final long serialVersionUID = 1;

        @SuppressWarnings("serial")
        final Object connection = new Object();

        DirectoryFailure(String message, Throwable cause) {
            super(message, cause);
        }
    }

    @Test
    void a_failed_login_keeps_its_messages_and_all_classes_that_are_allowed() {
        var database = new DataAccessResourceFailureException("no database", new ConnectException("refused"));
        var directory = new DirectoryFailure("no directory", database);
        var login = new OAuth2AuthenticationException(new OAuth2Error("server_error"), "no login", directory);

        var copy = (OAuth2AuthenticationException) copy(login);

        assertThat(copy.getError().getErrorCode()).isEqualTo("server_error");
        assertThat(copy).hasMessage("no login").hasRootCauseInstanceOf(ConnectException.class);
        assertThat(copy)
                .cause()
                .isInstanceOf(AuthenticationException.class)
                .hasMessage("no directory")
                .hasCauseInstanceOf(DataAccessResourceFailureException.class)
                .extracting(Throwable::getStackTrace)
                .extracting(frames -> frames[0].getLineNumber())
                .isEqualTo(directory.getStackTrace()[0].getLineNumber());
    }

    static Stream<Object> valuesThatCallMethods() {
        var beans = new DefaultListableBeanFactory();
        beans.setSerializationId("codec");
        return Stream.of(
                new BadAttributeValueExpException("text"),
                new ProxyFactory(new ArrayList<>()).getProxy(),
                beans,
                destructionCallback(new File("no-such-file"), "exists"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("valuesThatCallMethods")
    void a_class_that_calls_methods_for_the_writer_is_not_read(Object value) {
        assertThat(codec.read("value", requireNonNull(SerializationUtils.serialize(value))))
                .isNull();
    }

    @Test
    void a_destruction_callback_is_read_if_the_application_allows_its_bean() {
        var callback = destructionCallback(new File("no-such-file"), "exists");

        assertThat(new AttributeCodec("java.io.File", null, null).write("callback", callback))
                .isPresent();
    }

    private static <T> Runnable destructionCallback(T bean, String method) {
        var callbacks = new ArrayList<Runnable>();
        var beans = new DefaultListableBeanFactory();
        beans.registerScope("visit", new SimpleThreadScope() {
            @Override
            public void registerDestructionCallback(String name, Runnable callback) {
                callbacks.add(callback);
            }
        });
        var definition = new RootBeanDefinition(Object.class, "visit", () -> bean);
        definition.setDestroyMethodName(method);
        beans.registerBeanDefinition("bean", definition);
        beans.getBean("bean");
        return callbacks.get(0);
    }
}
