/**
 * Shows the keys and values of caches to people. It reads their structure within limits, and never loads a class that they name.
 */
@NullMarked
package io.concord.core.protocol.readable;

import org.jspecify.annotations.NullMarked;
