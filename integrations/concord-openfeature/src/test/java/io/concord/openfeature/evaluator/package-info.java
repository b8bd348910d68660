/** Tests how flags are read, checked and evaluated. */
@NullMarked
package io.concord.openfeature.evaluator;

import org.jspecify.annotations.NullMarked;
