/**
 * Implements the Java client. {@code ConcordClient} joins the recipes of the subpackages; applications use none of them.
 */
@NullMarked
package io.concord.client.internal;

import org.jspecify.annotations.NullMarked;
