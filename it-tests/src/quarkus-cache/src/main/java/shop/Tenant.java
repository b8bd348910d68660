package shop;

import io.vertx.core.Context;
import jakarta.enterprise.context.RequestScoped;

@RequestScoped
public class Tenant {
    private String name;

    void name(String value) {
        name = value;
    }

    /** Returns the tenant of the request, and the kind of this thread. */
    String describe() {
        return name + (Context.isOnEventLoopThread() ? "/loop" : "/worker");
    }
}
