package io.concord.spring.session;

/** The classes of Spring Boot that have moved between the versions 3.5 and 4, or that an application may lack. */
final class BootNames {
    static final String SESSION_3 = "org.springframework.boot.autoconfigure.session.SessionAutoConfiguration";
    static final String SESSION_4 = "org.springframework.boot.session.autoconfigure.SessionAutoConfiguration";
    static final String TIMEOUT_4 = "org.springframework.boot.session.autoconfigure.SessionTimeout";
    static final String JDBC_4 = "org.springframework.boot.session.jdbc.autoconfigure.JdbcSessionAutoConfiguration";
    static final String REDIS_4 =
            "org.springframework.boot.session.data.redis.autoconfigure.SessionDataRedisAutoConfiguration";
    static final String WEBFLUX_3 = "org.springframework.boot.autoconfigure.web.reactive.WebFluxAutoConfiguration";
    static final String WEBFLUX_4 = "org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration";

    private BootNames() {}
}
