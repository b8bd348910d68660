package io.concord.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.xml.XmlBeanDefinitionReader;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheProxyFactoryBean;
import org.springframework.core.io.ByteArrayResource;

/** Tests cache advice that does not come from {@code @EnableCaching}. */
@Tag("boot-3")
class OtherAdviceTest extends OrdersFixture {
    private static final String XML = """
            <beans xmlns="http://www.springframework.org/schema/beans" xmlns:cache="http://www.springframework.org/schema/cache">
              <cache:advice id="advice" cache-manager="cacheManager"/>
              <bean class="org.springframework.aop.support.DefaultBeanFactoryPointcutAdvisor">
                <property name="adviceBeanName" value="advice"/>
                <property name="pointcut">
                  <bean class="org.springframework.aop.support.JdkRegexpMethodPointcut">
                    <property name="pattern" value=".*Orders[.].*"/>
                  </bean>
                </property>
              </bean>
              <bean class="org.springframework.aop.framework.autoproxy.DefaultAdvisorAutoProxyCreator"/>
            </beans>
            """;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_advice_of_xml_is_wrapped(boolean postProcessor) {
        var reader = new XmlBeanDefinitionReader(context);
        reader.setValidating(false);
        reader.loadBeanDefinitions(new ByteArrayResource(XML.getBytes(StandardCharsets.UTF_8)));
        if (postProcessor) {
            context.register(ConcordCachePostProcessor.class);
        }
        context.registerBean(Orders.class, this::target);

        assertThatALoadDoesNotUndoAnEviction();
    }

    @Test
    void the_advice_of_a_factory_bean_is_wrapped() {
        var factory = new CacheProxyFactoryBean();
        factory.setTarget(target());
        factory.setCacheOperationSources(new AnnotationCacheOperationSource());
        context.registerBean(CacheProxyFactoryBean.class, () -> factory);
        context.register(ConcordCachePostProcessor.class);

        assertThatALoadDoesNotUndoAnEviction();
    }

    private void assertThatALoadDoesNotUndoAnEviction() {
        context.registerBean("cacheManager", CacheManager.class, builder::build);
        context.refresh();
        var orders = context.getBean(Orders.class);
        body = key -> {
            orders.evict(1);
            return "old";
        };
        orders.future(1).join();
        orders.future(2).join();

        body = key -> "new";
        assertThat(orders.plain(1)).isEqualTo("new");
        assertThat(orders.plain(2)).isEqualTo("old");
    }

    @Test
    void only_advice_that_cannot_be_wrapped_is_logged_and_only_once() {
        var manager = builder.build();
        var advice = new CacheInterceptor();
        advice.setCacheManager(manager);
        advice.setCacheOperationSource(new AnnotationCacheOperationSource());
        advice.afterSingletonsInstantiated();
        var byHand = new ProxyFactory(target());
        byHand.addAdvice(advice);
        body = key -> "found "
                + Objects.requireNonNull(manager.getCache(Orders.CACHE)).get(0);

        try (var log = new LogLines(UnwrappedAdvice.class)) {
            start(manager).synced(1);
            assertThat(log.lines()).isEmpty();

            List.of(2, 3).forEach(((Orders) byHand.getProxy())::plain);
            assertThat(log.lines()).singleElement().asString().contains("WARNING", "'orders'", "weaker");
        }
    }
}
