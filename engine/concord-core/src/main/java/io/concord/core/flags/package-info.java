/**
 * Reads, checks, evaluates and changes feature flags in the format of flagd. The OpenFeature provider, the command line and the server
 * all use this package, so they give the same answers.
 */
@NullMarked
package io.concord.core.flags;

import org.jspecify.annotations.NullMarked;
