/** Commands for Concord's own tokens. A token is printed only once, when it is created. */
@NullMarked
package io.concord.cli.tokens;

import org.jspecify.annotations.NullMarked;
