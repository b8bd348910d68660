package io.concord.server.config;

import java.util.List;
import java.util.Optional;

/**
 * How the members find each other's addresses. Discovery only finds addresses to contact; who is a member depends on the ids and
 * on the Raft log.
 */
public sealed interface Discovery {
    /** Returns the name of this method in the configuration. */
    String method();

    <R> R accept(Handler<R> handler);

    /** Handles each kind of discovery. */
    interface Handler<R> {
        R listed(Listed listed);

        R dns(Dns dns);

        R multicast(Multicast multicast);
    }

    /** Discovery by the addresses in the configured list of members. */
    record Listed() implements Discovery {
        static final String METHOD = "static";

        @Override
        public String method() {
            return METHOD;
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.listed(this);
        }
    }

    /**
     * Discovery by DNS. Each search looks the names up again.
     *
     * @param names to look up, at least one
     * @param recordType of these names
     * @param server DNS server as {@code host} or {@code host:port}; empty for those of the machine
     */
    record Dns(List<String> names, RecordType recordType, Optional<String> server) implements Discovery {
        static final String METHOD = "dns";

        public Dns {
            names = List.copyOf(names);
        }

        @Override
        public String method() {
            return METHOD;
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.dns(this);
        }
    }

    /** Discovery by multicast on the local network. With a loopback address, it stays on this machine. */
    record Multicast() implements Discovery {
        static final String METHOD = "multicast";

        @Override
        public String method() {
            return METHOD;
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.multicast(this);
        }
    }

    /** Type of the DNS records to look up. */
    enum RecordType {
        /** Addresses; the port is that of this node. */
        A,
        /** IPv6 addresses, for use with a configured DNS server. The machine's own resolver returns them for {@link #A}, too. */
        AAAA,
        /** Host names with their ports. */
        SRV
    }
}
