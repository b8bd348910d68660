/** Tests of the client that need no store. The others are in concord-embedded. */
@NullMarked
package io.concord.client;

import org.jspecify.annotations.NullMarked;
