/** Tests the source with SmallRye Config, which Open Liberty and Quarkus use, and an embedded store. */
@NullMarked
package io.concord.config;

import org.jspecify.annotations.NullMarked;
