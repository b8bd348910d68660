package io.concord.it.liberty;

import jakarta.enterprise.inject.spi.CDI;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.cache.Caching;
import javax.cache.configuration.MutableConfiguration;

/**
 * A web application with a cart in the session, a login and a configured greeting. {@link OpenLibertyIT} installs it on servers of
 * its own.
 */
@WebServlet("/*")
public final class Shop extends HttpServlet {
    private static final long serialVersionUID = 1;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        var answer = answer(request);
        if (request.getParameter("sync") != null) {
            sync(request);
        }
        response.getWriter().print(answer);
    }

    /** Stores the session at once, because Open Liberty may otherwise answer first. */
    private static void sync(HttpServletRequest request) throws ServletException {
        try {
            Class.forName("com.ibm.websphere.servlet.session.IBMSession")
                    .getMethod("sync")
                    .invoke(request.getSession());
        } catch (ReflectiveOperationException e) {
            throw new ServletException(e);
        }
    }

    private static String answer(HttpServletRequest request) throws ServletException {
        switch (request.getPathInfo()) {
            case "/add" -> {
                var cart = new ArrayList<>(cart(request));
                cart.add(request.getParameter("item"));
                request.getSession().setAttribute("cart", cart);
                return cart.toString();
            }
            case "/cart" -> {
                return cart(request).toString();
            }
            case "/new-id" -> {
                var old = request.getSession().getId();
                // Open Liberty keeps only the attributes that this server has loaded.
                request.getSession().getAttributeNames();
                return request.changeSessionId().equals(old) ? "same" : "changed";
            }
            case "/hurry" -> {
                request.getSession().setMaxInactiveInterval(1);
                return "one second";
            }
            case "/leave" -> {
                request.getSession().invalidate();
                return "left";
            }
            case "/login" -> {
                request.login("alice", "secret");
                return user(request);
            }
            case "/logout" -> {
                request.logout();
                return user(request);
            }
            case "/user" -> {
                return user(request);
            }
            case "/greeting" -> {
                return CDI.current().select(Greeting.class).get().toString();
            }
            case "/own-cache" -> {
                var cache = Caching.getCachingProvider()
                        .getCacheManager()
                        .createCache(
                                "shop",
                                new MutableConfiguration<String, String>().setTypes(String.class, String.class));
                cache.put("key", "value");
                return cache.get("key");
            }
            default -> throw new ServletException("no such page");
        }
    }

    @SuppressWarnings("unchecked")
    private static List<String> cart(HttpServletRequest request) {
        return Optional.ofNullable(request.getSession(false))
                .map(session -> (List<String>) session.getAttribute("cart"))
                .orElse(List.of());
    }

    private static String user(HttpServletRequest request) {
        return String.valueOf(request.getRemoteUser());
    }
}
