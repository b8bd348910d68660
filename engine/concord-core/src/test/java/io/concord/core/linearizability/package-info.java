/**
 * Records histories of requests and answers, and checks whether a single store that carries out one operation at a time could
 * have given these answers. Published as a test jar for the simulation of the server and for tests on real servers.
 */
@NullMarked
package io.concord.core.linearizability;

import org.jspecify.annotations.NullMarked;
