package io.concord.server.service;

import io.concord.core.doctor.Finding;
import java.util.List;

/**
 * The condition of the whole cluster, as one node has gathered it.
 *
 * @param node the id of that node
 * @param findings of all checks, also of those that passed
 * @param members the reports of the members that answered, ordered by id
 */
public record Checkup(String node, List<Finding> findings, List<SelfReport> members) {
    public Checkup {
        findings = List.copyOf(findings);
        members = List.copyOf(members);
    }
}
