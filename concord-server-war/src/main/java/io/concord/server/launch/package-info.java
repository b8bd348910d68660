/**
 * The program that {@code concord-server} runs before Open Liberty. Its class path has only the JDK, the server's classes and
 * concord-core.
 */
@NullMarked
package io.concord.server.launch;

import org.jspecify.annotations.NullMarked;
