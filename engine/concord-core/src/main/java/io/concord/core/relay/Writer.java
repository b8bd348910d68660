package io.concord.core.relay;

import io.concord.core.model.Author;
import io.concord.core.state.Subscriber;

/** A client that sends notices. Unlike its subscriber, it stays the same when it joins again. */
record Writer(Author author, String client) {
    static Writer of(Subscriber subscriber) {
        return new Writer(subscriber.author(), subscriber.client());
    }
}
