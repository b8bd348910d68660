/** The path of a request as Concord's routes see it. It is the same under every context root. */
@NullMarked
package io.concord.server.http.paths;

import org.jspecify.annotations.NullMarked;
