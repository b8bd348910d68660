package io.concord.spring.session;

/** Stands for the repository of the module for sessions, which depends on this module. That module tests the real class. */
public final class ConcordSessionRepository {}
