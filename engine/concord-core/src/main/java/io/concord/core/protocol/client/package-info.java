/**
 * Common rules for all clients of the HTTP interface: what errors and missing answers mean, when a request ends, and which tokens
 * and addresses are valid. The command line and the Java client share them.
 */
@NullMarked
package io.concord.core.protocol.client;

import org.jspecify.annotations.NullMarked;
