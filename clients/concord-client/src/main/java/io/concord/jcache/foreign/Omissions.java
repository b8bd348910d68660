package io.concord.jcache.foreign;

import java.lang.System.Logger.Level;
import javax.cache.configuration.Configuration;

/**
 * Reports the parts of a configuration object that Concord cannot follow.
 *
 * @param hasTimeToLive whether a client setting overrides the expiry
 */
record Omissions(String cache, Configuration<?, ?> given, boolean hasTimeToLive) {
    private static final System.Logger LOG = System.getLogger(Omissions.class.getName());

    void warn(String part, String advice) {
        LOG.log(Level.WARNING, message(part, advice));
    }

    /** Refuses a part that changes results. Released clients accept any configuration by value, so that gets a warning instead. */
    void refuse(String part, String advice) {
        if (!given.isStoreByValue()) {
            throw new UnsupportedOperationException(message(part, advice));
        }
        warn(part, advice);
    }

    void refuseCustomExpiry() {
        if (!hasTimeToLive) {
            refuse("the custom expiry", "use a fixed time, or set " + key("time-to-live"));
        }
    }

    void warnOfSize(String part) {
        warn(part, "limit the cache with " + key("max-entries") + " or max-size");
    }

    String adviceOnSettings() {
        return "set expiry and size with " + key("time-to-live") + " and " + key("max-entries");
    }

    String key(String setting) {
        return ForeignSettings.key(cache, setting);
    }

    private String message(String part, String advice) {
        return "cache '" + cache + "' cannot use " + part + " of its "
                + given.getClass().getName() + "; " + advice;
    }
}
