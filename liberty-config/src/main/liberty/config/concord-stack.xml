<?xml version="1.0" encoding="UTF-8"?>
<!--
  The JGroups stack of a Concord node: how the members communicate. The server replaces ${concord.…} by the settings of
  the node, and adds TLS to the transport if the concord.cluster.tls settings are set.
  The server does not start with a stack that lets other processes join or run commands, see docs/operations/cluster-tls.md.
-->
<config xmlns="urn:org:jgroups">
  <!--
    bundler_type: a queue for each member, so that one stuck member does not delay messages to the others.
    enable_suspect_events: a closed connection reveals a dead process at once. FD_SOCK2 would do the same, but it opens a
    port without TLS.
  -->
  <io.concord.server.raft.MemberTcp bind_addr="${concord.bind-address}" bind_port="${concord.bind-port}" port_range="0"
       bundler_type="io.concord.server.raft.MemberBundler" bundler.max_size="64K" tcp_nodelay="true" sock_conn_timeout="500"
       enable_suspect_events="true" diag.enabled="false"
       thread_pool.min_threads="2" thread_pool.max_threads="50" thread_pool.keep_alive_time="30000"/>
  <!-- How members find each other: TCPPING, dns.DNS_PING or multicast, depending on concord.cluster.discovery. -->
  ${concord.discovery}
  <!-- Connects members that started separately because they did not find each other in time. Searches every 1.6 s. -->
  <MERGE3 min_interval="500" max_interval="1000"/>
  <!-- Heartbeats detect paused processes and broken links. -->
  <FD_ALL3 timeout="${concord.failure-timeout-millis}" interval="${concord.heartbeat-interval-millis}"/>
  <VERIFY_SUSPECT2 timeout="200"/>
  <pbcast.NAKACK2 use_mcast_xmit="false"/>
  <UNICAST3/>
  <pbcast.STABLE desired_avg_gossip="50000" max_bytes="4M"/>
  <raft.NO_DUPES/>
  <pbcast.GMS print_local_addr="false" join_timeout="1000"/>
  <!-- Flow control for commands that members forward to the leader, and for status reports. -->
  <UFC max_credits="100M" min_threshold="0.4"/>
  <MFC max_credits="100M" min_threshold="0.4"/>
  <FRAG4 frag_size="60K"/>
  <!--
    Concord's own consensus, instead of RAFT and ELECTION of JGroups-raft. Its messages bypass the retransmission and the
    flow control above, because it handles lost messages itself and must not wait for the slowest member.
  -->
  <io.concord.server.raft.ConcordRaft members="${concord.members}" raft_id="${concord.node-id}"/>
</config>
