/** Helpers for the tests of all packages of the core, and a test of the dependencies between the packages. */
@NullMarked
package io.concord.core;

import org.jspecify.annotations.NullMarked;
