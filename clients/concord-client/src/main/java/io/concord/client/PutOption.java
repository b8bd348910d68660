package io.concord.client;

/** An option of a write: the time to live or the tags of the entry. */
public sealed interface PutOption permits Ttl, Tags {}
