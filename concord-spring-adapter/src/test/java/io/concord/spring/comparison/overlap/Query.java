package io.concord.spring.comparison.overlap;

import java.io.Serializable;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A mutable key. A caller can leave its owner empty, and a cached method or an aspect then writes the current user into it. */
public final class Query implements Serializable {
    private static final long serialVersionUID = 1;

    private final int id;
    private @Nullable String owner;

    public Query(int id) {
        this.id = id;
    }

    public Query ownedBy(String user) {
        owner = user;
        return this;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Query query && id == query.id && Objects.equals(owner, query.owner);
    }

    @Override
    public int hashCode() {
        return Objects.hash(id, owner);
    }

    @Override
    public String toString() {
        return "query " + id + " of " + owner;
    }
}
