/**
 * The command {@code dev} of the container image: one embedded node as the only process of a container. The scripts in {@code
 * deploy/container} start and check it.
 */
@NullMarked
package io.concord.cli.dev.container;

import org.jspecify.annotations.NullMarked;
