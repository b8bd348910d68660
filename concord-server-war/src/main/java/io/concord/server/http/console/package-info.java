/** Serves the files of the web console. The console gets all data from the public HTTP interface, with its user's token. */
@NullMarked
package io.concord.server.http.console;

import org.jspecify.annotations.NullMarked;
