/**
 * The checks of {@code concord doctor} and of the server's checkup. They judge facts that the caller has gathered from the members,
 * and say what to do about each problem.
 */
@NullMarked
package io.concord.core.doctor;

import org.jspecify.annotations.NullMarked;
