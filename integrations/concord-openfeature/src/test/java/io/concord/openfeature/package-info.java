/** Tests flags and their rules, alone and with the OpenFeature SDK on an embedded store. */
@NullMarked
package io.concord.openfeature;

import org.jspecify.annotations.NullMarked;
