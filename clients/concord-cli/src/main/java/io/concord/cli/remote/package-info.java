/** Access to a running cluster over HTTP: endpoints, credentials, retries, and the meaning of the answers. */
@NullMarked
package io.concord.cli.remote;

import org.jspecify.annotations.NullMarked;
