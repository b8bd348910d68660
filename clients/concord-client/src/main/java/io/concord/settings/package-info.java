/**
 * The settings of a connection: addresses, token, certificates and limits. They are read once from properties, URI, environment
 * variables and a file into one immutable record. {@link io.concord.settings.ClientKey} defines every key.
 */
@NullMarked
package io.concord.settings;

import org.jspecify.annotations.NullMarked;
