/** Tests whole Boot applications on a web server. Their classes are in this package, which Boot allows in sessions. */
@NullMarked
package io.concord.spring.session.web;

import org.jspecify.annotations.NullMarked;
