package io.concord.spring.session;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.ServletContext;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnNotWarDeployment;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWarDeployment;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.web.servlet.DelegatingFilterProxyRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.session.web.http.CookieHttpSessionIdResolver;
import org.springframework.session.web.http.CookieSerializer;
import org.springframework.session.web.http.DefaultCookieSerializer;
import org.springframework.session.web.http.HttpSessionIdResolver;
import org.springframework.session.web.http.SessionRepositoryFilter;

/**
 * Configures the filter and the cookie of Spring Session from Boot's properties, unless Boot does. Boot 4 does it only with {@code
 * spring-boot-session}, on which this module cannot depend, because that jar would get into applications of Boot 3.
 */
@AutoConfiguration(
        after = ConcordSessionAutoConfiguration.class,
        afterName = {BootNames.SESSION_3, BootNames.SESSION_4})
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnMissingBean(type = {BootNames.SESSION_3, BootNames.SESSION_4})
final class ServletSessionAutoConfiguration {
    /** The properties below {@code spring.session.servlet}. */
    record Filter(
            @Nullable Integer filterOrder,
            @DefaultValue({"async", "error", "request"}) Set<DispatcherType> filterDispatcherTypes) {}

    @Bean
    @ConditionalOnBean(SessionRepositoryFilter.class)
    DelegatingFilterProxyRegistrationBean sessionRepositoryFilterRegistration(
            Environment environment, ListableBeanFactory beans) {
        var filter = Binder.get(environment).bindOrCreate("spring.session.servlet", Filter.class);
        var registration = new DelegatingFilterProxyRegistrationBean(
                beans.getBeanNamesForType(SessionRepositoryFilter.class, false, false)[0]);
        var types = EnumSet.noneOf(DispatcherType.class);
        types.addAll(filter.filterDispatcherTypes());
        registration.setDispatcherTypes(types);
        registration.setOrder(
                filter.filterOrder() == null ? SessionRepositoryFilter.DEFAULT_ORDER : filter.filterOrder());
        return registration;
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnNotWarDeployment
    static class InOwnServer {
        @Bean
        @Conditional(NeedsCookie.class)
        DefaultCookieSerializer cookieSerializer(Environment environment) {
            return Binder.get(environment)
                    .bindOrCreate("server.servlet.session.cookie", SessionCookie.class)
                    .serializer();
        }
    }

    /** The properties below {@code server} do not apply to a WAR file in a container. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWarDeployment
    static class InWar {
        @Bean
        @Conditional(NeedsCookie.class)
        DefaultCookieSerializer cookieSerializer(ServletContext container) {
            return SessionCookie.serializerOf(container.getSessionCookieConfig());
        }
    }

    /** Holds if the id is in a cookie, and the application has no serializer for it. */
    static final class NeedsCookie extends AnyNestedCondition {
        NeedsCookie() {
            super(ConfigurationPhase.REGISTER_BEAN);
        }

        @ConditionalOnMissingBean({CookieSerializer.class, HttpSessionIdResolver.class})
        static final class ByDefault {}

        @ConditionalOnMissingBean(CookieSerializer.class)
        @ConditionalOnBean(CookieHttpSessionIdResolver.class)
        static final class ByChoice {}
    }
}
