/**
 * The parts that all recipes share: sending a call, reading its JSON, and waiting for its result. The API's synchronous
 * methods and values use them, too.
 */
@NullMarked
package io.concord.client.internal.call;

import org.jspecify.annotations.NullMarked;
