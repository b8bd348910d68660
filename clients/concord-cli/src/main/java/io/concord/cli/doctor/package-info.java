/** {@code concord doctor}: asks every member for its state, judges the answers, and says what to do about problems. */
@NullMarked
package io.concord.cli.doctor;

import org.jspecify.annotations.NullMarked;
