package io.concord.cache.codec.filter;

import io.concord.cache.codec.reflect.Classes;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;

/** Decides whether two classes belong to one library, and lists the library classes that need no declaration. */
final class Libraries {
    /** Methods declare these by an interface of the JDK or of another jar, or a library puts them itself. They hold only data. */
    private static final Set<String> VALUES = Classes.names("""
            java.net. Inet6Address InetAddress
            org.springframework.util. LinkedCaseInsensitiveMap LinkedMultiValueMap MultiValueMapAdapter UnmodifiableMultiValueMap
            org.springframework.security.core. authority.SimpleGrantedAuthority userdetails.User
            org.springframework.security.oauth2.core. oidc.user.OidcUserAuthority user.OAuth2UserAuthority
            com.fasterxml.jackson.databind.node. NodeSerialization
            tools.jackson.databind.node. NodeSerialization
            com.baomidou.mybatisplus.extension.plugins.pagination. Page PageDTO
            com.github.pagehelper. Page
            org.apache.commons.lang3.tuple. ImmutablePair MutablePair
            org.joda.time. DateTimeZone$Stub
            """);

    private static final Pattern TOP_LEVEL_DOMAIN = Pattern.compile("com|org|net|edu|gov|dev|info|[a-z]{2}");

    private Libraries() {}

    static boolean isValue(Class<?> type) {
        return VALUES.contains(type.getName());
    }

    /**
     * Returns whether both classes come from one jar or class folder, and from one maker, such as {@code com.acme}. A jar that also
     * contains this client is shaded, so the next part of the package must agree, too.
     */
    static boolean areSame(Class<?> declared, Class<?> other) {
        var origin = originOf(declared);
        var parts = declared.getPackageName().split("[.]", -1);
        int ofMaker = TOP_LEVEL_DOMAIN.matcher(parts[0]).matches() ? 2 : 1;
        boolean isShaded = origin.isEmpty() || origin.equals(originOf(Libraries.class));
        var common = Arrays.copyOf(parts, Math.min(parts.length, isShaded ? ofMaker + 1 : ofMaker));
        return origin.equals(originOf(other)) && other.getName().startsWith(String.join(".", common) + ".");
    }

    /** Returns a text, because comparing URLs asks DNS; empty if the class loader names no origin. */
    private static String originOf(Class<?> type) {
        var source = type.getProtectionDomain().getCodeSource();
        return source == null || source.getLocation() == null
                ? ""
                : source.getLocation().toString();
    }
}
