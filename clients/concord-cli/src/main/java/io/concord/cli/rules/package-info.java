/** {@code concord rules}: manages the access rules of a running cluster. */
@NullMarked
package io.concord.cli.rules;

import org.jspecify.annotations.NullMarked;
