/** Tests of service discovery and registration. */
@NullMarked
package io.concord.spring.cloud;

import org.jspecify.annotations.NullMarked;
