/**
 * Runs the JSR-107 TCK against the embedded server and against a cluster. The TCK is configured like any application, and no
 * product code knows that it is a test.
 */
@NullMarked
package io.concord.tck;

import org.jspecify.annotations.NullMarked;
