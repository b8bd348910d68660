package io.concord.jcache.api;

import java.util.List;
import javax.cache.CacheException;

/** Signals that the settings of a cache manager are invalid. Reports all problems at once; no connection was opened. */
public final class InvalidSettingsException extends CacheException {
    private static final long serialVersionUID = 1;

    private final transient List<String> problems;

    public InvalidSettingsException(List<String> problems) {
        super((problems.size() == 1 ? "" : problems.size() + " problems in the settings of Concord\n  - ")
                + String.join("\n  - ", problems));
        this.problems = List.copyOf(problems);
    }

    /** Returns one sentence for each problem: the key, the rule, the value unless it is a secret, and what to do. */
    public List<String> problems() {
        return problems;
    }
}
