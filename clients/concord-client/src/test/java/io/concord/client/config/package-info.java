/** Tests of the saved copy of a configuration. Those that need a store are in concord-embedded. */
@NullMarked
package io.concord.client.config;

import org.jspecify.annotations.NullMarked;
