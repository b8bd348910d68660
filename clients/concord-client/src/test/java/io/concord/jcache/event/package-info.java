/** Tests which events listeners receive, in which order, and which writes wait for them. */
@NullMarked
package io.concord.jcache.event;

import org.jspecify.annotations.NullMarked;
