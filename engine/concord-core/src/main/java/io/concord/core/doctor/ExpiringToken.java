package io.concord.core.doctor;

import java.time.Instant;

/**
 * A token that a client uses although it expires soon.
 *
 * @param application the name of the token, or the subject of an identity provider
 * @param id empty if the token has none
 */
public record ExpiringToken(String application, String id, Instant end) {}
