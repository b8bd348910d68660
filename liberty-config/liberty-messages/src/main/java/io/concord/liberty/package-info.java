/** Code that runs in Open Liberty itself, next to the application. */
@NullMarked
package io.concord.liberty;

import org.jspecify.annotations.NullMarked;
