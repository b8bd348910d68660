/**
 * HTTP sessions for Spring Session, which all instances of an application share. Spring Boot needs only the dependency; other
 * applications define a {@link io.concord.spring.session.ConcordSessionRepository} or its reactive twin.
 */
@NullMarked
package io.concord.spring.session;

import org.jspecify.annotations.NullMarked;
