/** The commands for feature flags. They check and evaluate flags with the code of the OpenFeature provider. */
@NullMarked
package io.concord.cli.flags;

import org.jspecify.annotations.NullMarked;
