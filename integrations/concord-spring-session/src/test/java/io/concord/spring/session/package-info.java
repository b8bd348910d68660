/** Tests of the session repository, and of an application that uses it. */
@NullMarked
package io.concord.spring.session;

import org.jspecify.annotations.NullMarked;
