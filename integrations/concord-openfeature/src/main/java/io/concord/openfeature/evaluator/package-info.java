/**
 * Reads, checks and evaluates flags in the format of flagd, with the JDK alone. This package is internal: it is public only for the
 * provider and the command line.
 */
@NullMarked
package io.concord.openfeature.evaluator;

import org.jspecify.annotations.NullMarked;
