package io.concord.server.http;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** The JAX-RS application. It has no {@code LoginConfig}, with which an operator's own server would examine and log its tokens. */
@ApplicationPath("/")
public class ConcordApplication extends Application {}
