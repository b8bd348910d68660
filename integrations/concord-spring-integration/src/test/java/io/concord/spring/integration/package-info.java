/** Tests of the lock registry and of the leader events. */
@NullMarked
package io.concord.spring.integration;

import org.jspecify.annotations.NullMarked;
