/**
 * A provider for the OpenFeature SDK. Each flag is an entry, as <a href="https://flagd.dev/reference/flag-definitions/">flagd</a>
 * defines flags. They are evaluated in memory.
 */
@NullMarked
package io.concord.openfeature;

import org.jspecify.annotations.NullMarked;
