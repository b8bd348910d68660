/** The caches and annotations of Quarkus on Concord's engine. The classes are public only for Quarkus. */
@NullMarked
package io.concord.quarkus.runtime;

import org.jspecify.annotations.NullMarked;
