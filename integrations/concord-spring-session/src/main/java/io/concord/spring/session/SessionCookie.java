package io.concord.spring.session;

import jakarta.servlet.SessionCookieConfig;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.session.security.web.authentication.SpringSessionRememberMeServices;
import org.springframework.session.web.http.DefaultCookieSerializer;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** The properties below {@code server.servlet.session.cookie}. Spring Session has the defaults. */
record SessionCookie(
        @Nullable String name,
        @Nullable String domain,
        @Nullable String path,
        @Nullable Boolean httpOnly,
        @Nullable Boolean secure,
        @DurationUnit(ChronoUnit.SECONDS) @Nullable Duration maxAge,
        @Nullable SameSite sameSite,
        @Nullable Boolean partitioned) {
    private static final String REMEMBER_ME = "org.springframework.security.web.authentication.RememberMeServices";

    enum SameSite {
        OMITTED,
        NONE,
        LAX,
        STRICT
    }

    /** Returns a serializer for the cookie that a container has configured. */
    static DefaultCookieSerializer serializerOf(SessionCookieConfig config) {
        var serializer = new SessionCookie(
                        config.getName(),
                        config.getDomain(),
                        config.getPath(),
                        config.isHttpOnly(),
                        config.isSecure(),
                        Duration.ofSeconds(config.getMaxAge()),
                        null,
                        Boolean.parseBoolean(config.getAttribute("Partitioned")))
                .serializer();
        serializer.setSameSite(config.getAttribute("SameSite"));
        return serializer;
    }

    DefaultCookieSerializer serializer() {
        var serializer = new DefaultCookieSerializer();
        Optional.ofNullable(name).ifPresent(serializer::setCookieName);
        Optional.ofNullable(domain).ifPresent(serializer::setDomainName);
        Optional.ofNullable(path).ifPresent(serializer::setCookiePath);
        Optional.ofNullable(httpOnly).ifPresent(serializer::setUseHttpOnlyCookie);
        Optional.ofNullable(secure).ifPresent(serializer::setUseSecureCookie);
        Optional.ofNullable(maxAge).ifPresent(age -> serializer.setCookieMaxAge((int) age.toSeconds()));
        Optional.ofNullable(partitioned).ifPresent(serializer::setPartitioned);
        if (sameSite != null) {
            var value = StringUtils.capitalize(sameSite.name().toLowerCase(Locale.ROOT));
            serializer.setSameSite(sameSite == SameSite.OMITTED ? null : value);
        }
        if (ClassUtils.isPresent(REMEMBER_ME, SessionCookie.class.getClassLoader())) {
            serializer.setRememberMeRequestAttribute(SpringSessionRememberMeServices.REMEMBER_ME_LOGIN_ATTR);
        }
        return serializer;
    }
}
