/** The program that the Helm chart runs during the first installation. It is not a command for users. */
@NullMarked
package io.concord.cli.kubernetes;

import org.jspecify.annotations.NullMarked;
