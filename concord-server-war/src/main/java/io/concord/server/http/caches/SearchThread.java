package io.concord.server.http.caches;

import io.concord.server.http.requests.SerialWork;
import jakarta.enterprise.context.ApplicationScoped;

/** The one thread that searches caches and reads their values. So searches take one core at most. */
@ApplicationScoped
public class SearchThread extends SerialWork {
    private static final int WAITING_MAX = 16;

    public SearchThread() {
        super("searches", WAITING_MAX);
    }
}
