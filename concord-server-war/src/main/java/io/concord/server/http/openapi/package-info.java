/**
 * Serves the OpenAPI document and the page that shows it. Both are files of the WAR, so the server needs no feature for them.
 */
@NullMarked
package io.concord.server.http.openapi;

import org.jspecify.annotations.NullMarked;
