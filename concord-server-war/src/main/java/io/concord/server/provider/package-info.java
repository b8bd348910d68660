/** The public keys of the identity provider. One owner reads them for all ways in, and keeps them through an outage. */
@NullMarked
package io.concord.server.provider;

import org.jspecify.annotations.NullMarked;
