/** {@code concord doctor}: asks every endpoint for its state, and prints what the checks of the core find. */
@NullMarked
package io.concord.cli.doctor;

import org.jspecify.annotations.NullMarked;
