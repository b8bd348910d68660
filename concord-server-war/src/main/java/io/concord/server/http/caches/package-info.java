/** The requests with which operators examine and control caches. Instances of applications send their reports here, too. */
@NullMarked
package io.concord.server.http.caches;

import org.jspecify.annotations.NullMarked;
