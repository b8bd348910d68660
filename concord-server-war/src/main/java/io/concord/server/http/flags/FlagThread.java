package io.concord.server.http.flags;

import io.concord.server.http.requests.SerialWork;
import jakarta.enterprise.context.ApplicationScoped;

/** The one thread that lists, describes and previews flags. So these requests take one core and the memory of one budget at most. */
@ApplicationScoped
public class FlagThread extends SerialWork {
    private static final int WAITING_MAX = 32;

    public FlagThread() {
        super("flags", WAITING_MAX);
    }
}
