package io.concord.server.raft.stack;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jgroups.JChannel;
import org.jgroups.logging.CustomLogFactory;
import org.jgroups.logging.JDKLogImpl;
import org.jgroups.logging.Log;
import org.jgroups.logging.LogFactory;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.stack.Protocol;

/**
 * The log of a protocol in Concord's channel. It lowers the messages that follow from the loss of a member to the debug level,
 * because the node reports the loss itself. Other channels in the JVM, and the levels of all loggers, stay as they are.
 */
final class ProtocolLog extends JDKLogImpl {
    /** These protocols warn of late and missing messages whenever the members change. Their errors stay errors. */
    private static final Set<Class<?>> MEMBERSHIP =
            Set.of(GMS.class, MERGE3.class, NAKACK2.class, UNICAST3.class, STABLE.class);

    /** The beginnings of the transport's messages about a destination that is gone. */
    private static final List<String> UNDELIVERABLE = List.of("JGRP000032", "JGRP000034", "failed sending data to");

    private static final String NOT_ACCEPTED = "JGRP000006";
    private static final String NOT_READ = "JGRP000030";
    private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final boolean isMembership;

    // Guarded by this.
    private final Map<InetAddress, Long> reportedNanos = new HashMap<>();

    ProtocolLog(Class<?> protocol) {
        super(protocol);
        this.isMembership = MEMBERSHIP.contains(protocol);
    }

    /**
     * Builds a channel whose protocols have this log. A protocol takes its log from a global factory when it is created, so the
     * factory is replaced for that time only.
     */
    static synchronized JChannel channel(InputStream stack) throws Exception {
        var before = LogFactory.getCustomLogFactory();
        LogFactory.setCustomLogFactory(new Factory(Thread.currentThread()));
        try {
            return new JChannel(stack);
        } finally {
            LogFactory.setCustomLogFactory(before);
        }
    }

    @Override
    public void warn(String message) {
        if (isMembership) {
            debug(message);
        } else {
            super.warn(message);
        }
    }

    @Override
    public void warn(String format, Object... arguments) {
        if (isMembership || isUndeliverable(format) || (format.startsWith(NOT_ACCEPTED) && isRepeated(arguments))) {
            debug(format, arguments);
        } else {
            super.warn(format, arguments);
        }
    }

    @Override
    public void warn(String message, Throwable failure) {
        if (isMembership || isClosedConnection(failure)) {
            debug(message, failure);
        } else {
            super.warn(message, failure);
        }
    }

    @Override
    public void error(String format, Object... arguments) {
        if (isUndeliverable(format)) {
            debug(format, arguments);
        } else {
            super.error(format, arguments);
        }
    }

    /** The transport reports a connection that ends in the middle of a message like a message that it cannot read. */
    @Override
    public void error(String message, Throwable failure) {
        if (message.startsWith(NOT_READ) && isClosedConnection(failure)) {
            debug(message, failure);
        } else {
            super.error(message, failure);
        }
    }

    private static boolean isUndeliverable(String format) {
        return UNDELIVERABLE.stream().anyMatch(format::startsWith);
    }

    /** Returns false for a refused certificate, which an operator must see. */
    private static boolean isClosedConnection(Throwable failure) {
        var cause = failure.getCause();
        if (failure instanceof SSLException && cause != null) {
            return isClosedConnection(cause);
        }
        return failure instanceof SocketException
                || failure instanceof EOFException
                || (failure instanceof IOException && "Stream closed".equals(failure.getMessage()));
    }

    /**
     * Returns whether a failed connection from the same host was reported in the last minute. A node that was paused finds dozens
     * of abandoned connections. JGroups reports them exactly like a stranger without a certificate, so the first one stays a warning.
     */
    private synchronized boolean isRepeated(Object... arguments) {
        var now = System.nanoTime();
        reportedNanos.values().removeIf(reported -> now - reported > REPEAT_NANOS);
        return Stream.of(arguments)
                .anyMatch(argument -> argument instanceof Socket socket
                        && reportedNanos.putIfAbsent(socket.getInetAddress(), now) != null);
    }

    private record Factory(Thread builder) implements CustomLogFactory {
        @Override
        public Log getLog(Class<?> owner) {
            return builder.equals(Thread.currentThread()) && Protocol.class.isAssignableFrom(owner)
                    ? new ProtocolLog(owner)
                    : new JDKLogImpl(owner);
        }

        @Override
        public Log getLog(String category) {
            return new JDKLogImpl(category);
        }
    }
}
