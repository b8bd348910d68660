/** The build steps and the Dev Service. They are not part of the built application. */
@NullMarked
package io.concord.quarkus.deployment;

import org.jspecify.annotations.NullMarked;
