/**
 * Lets generated callers overlap with a commit, and judges their results and loads. It knows no framework, so the adapters' contract
 * uses it, too.
 */
@NullMarked
package io.concord.spring.comparison.overlap;

import org.jspecify.annotations.NullMarked;
