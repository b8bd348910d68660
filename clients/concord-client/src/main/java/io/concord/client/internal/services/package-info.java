/**
 * Service discovery. Each instance is an entry that expires unless its client registers it again.
 */
@NullMarked
package io.concord.client.internal.services;

import org.jspecify.annotations.NullMarked;
