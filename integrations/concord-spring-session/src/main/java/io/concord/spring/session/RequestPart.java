package io.concord.spring.session;

import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.InvalidObjectException;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.web.context.request.WebRequest;

/**
 * Stands for the current request, response or session in a session-scoped bean. Spring injects proxies for them, whose classes are
 * not safe to read. Stored sessions have the names of this class and its component.
 *
 * @param type the name of the injected interface
 */
record RequestPart(String type) implements Serializable {
    private static final String HANDLER =
            "org.springframework.beans.factory.support.AutowireUtils$ObjectFactoryDelegatingInvocationHandler";

    /** The points of injection for which Spring creates these proxies. */
    private record Injected(
            ServletRequest request,
            HttpServletRequest httpRequest,
            ServletResponse response,
            HttpServletResponse httpResponse,
            HttpSession session,
            WebRequest webRequest) {}

    /** Returns a part if the object is such a proxy, and otherwise the object. */
    static Object or(Object object) {
        if (Proxy.isProxyClass(object.getClass())
                && Proxy.getInvocationHandler(object).getClass().getName().equals(HANDLER)) {
            var part = new RequestPart(object.getClass().getInterfaces()[0].getName());
            return part.field().isPresent() ? part : object;
        }
        return object;
    }

    Object proxy(@Nullable BeanFactory beans) throws InvalidObjectException {
        var field = field();
        if (field.isEmpty() || !(beans instanceof AutowireCapableBeanFactory injector)) {
            throw new InvalidObjectException("this application cannot inject " + type);
        }
        return Objects.requireNonNull(injector.resolveDependency(new DependencyDescriptor(field.get(), true), null));
    }

    private Optional<Field> field() {
        return Arrays.stream(Injected.class.getDeclaredFields())
                .filter(field -> field.getType().getName().equals(type))
                .findFirst();
    }
}
