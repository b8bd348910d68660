package io.concord.client;

/** The options of one write, with the defaults for those that are not given. */
record PutOptions(Ttl ttl, io.concord.core.model.Tags tags) {

    static PutOptions of(PutOption... options) {
        var ttl = Ttl.DEFAULT;
        var tags = io.concord.core.model.Tags.NONE;
        for (var option : options) {
            if (option instanceof Ttl given && ttl == Ttl.DEFAULT) {
                ttl = given;
            } else if (option instanceof Tags given && tags.isEmpty()) {
                tags = given.stored();
            } else {
                throw new IllegalArgumentException("a write can have one time to live and one set of tags");
            }
        }
        return new PutOptions(ttl, tags);
    }
}
