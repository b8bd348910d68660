package io.concord.client.internal.entries;

import io.concord.client.PutOption;
import io.concord.client.Tags;
import io.concord.client.Ttl;
import io.concord.client.internal.call.ApiAccess;
import io.concord.client.internal.call.TimeToLive;

/** The options of one write, with the defaults for those that are not given. */
record PutOptions(TimeToLive ttl, io.concord.core.model.Tags tags) {

    static PutOptions of(ApiAccess api, PutOption... options) {
        var ttl = TimeToLive.DEFAULT;
        var tags = io.concord.core.model.Tags.NONE;
        for (var option : options) {
            if (option instanceof Ttl given && ttl.equals(TimeToLive.DEFAULT)) {
                ttl = api.content(given);
            } else if (option instanceof Tags given && tags.isEmpty()) {
                tags = api.content(given);
            } else {
                throw new IllegalArgumentException("a write can have one time to live and one set of tags");
            }
        }
        return new PutOptions(ttl, tags);
    }
}
