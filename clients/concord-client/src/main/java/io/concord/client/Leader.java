package io.concord.client;

/**
 * The leader of an election as others see it.
 *
 * @param value the text that the leader has set, such as its address
 * @param owner the subject of the leader's token
 * @param token a number that is higher than those of all earlier leaders
 */
public record Leader(String value, String owner, long token) {}
