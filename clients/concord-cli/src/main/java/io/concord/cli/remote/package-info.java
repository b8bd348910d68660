/** Access to a running cluster through the client's transport: endpoints, credentials, and messages about failures. */
@NullMarked
package io.concord.cli.remote;

import org.jspecify.annotations.NullMarked;
