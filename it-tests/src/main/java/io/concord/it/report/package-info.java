/** The output of {@code ./mvnw verify}. It runs before anything is built, so it is one source file that needs only the JDK. */
@NullMarked
package io.concord.it.report;

import org.jspecify.annotations.NullMarked;
