/** Spring instances that measure what the trouble of others costs them. They also run with the jars of the release 7ade5f2c. */
@NullMarked
package io.concord.it.fleet;

import org.jspecify.annotations.NullMarked;
