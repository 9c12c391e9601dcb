package dev.tepui.storage.admin;

import dev.tepui.admin.NodeStatus;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.pool.member.membership.Readiness;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The response to {@code GET /v1/status}: the node's identity, readiness and replicas, and the sections that subsystems
 * have added before {@link AdminServer} starts.
 */
public final class StatusReport {
    /** The part of the status that one subsystem reports; see {@link StatusSections}. */
    public interface Section {
        /** Adds components of {@link NodeStatus} by name. Runs on an event loop and must not block. */
        void addTo(Map<String, Object> status);
    }

    private final AdminServer.Identity identity;
    private final Supplier<Optional<String>> poolId;
    private final Supplier<Readiness> readiness;
    private final Supplier<List<Replica.Status>> replicas;
    private final List<Section> sections = new ArrayList<>();

    /** {@code poolId} is empty until this node belongs to a pool. */
    public StatusReport(
            AdminServer.Identity identity,
            Supplier<Optional<String>> poolId,
            Supplier<Readiness> readiness,
            Supplier<List<Replica.Status>> replicas) {
        this.identity = identity;
        this.poolId = poolId;
        this.readiness = readiness;
        this.replicas = replicas;
    }

    /** Appends a section. */
    public void add(Section section) {
        sections.add(section);
    }

    AdminResponse response() {
        Readiness now = readiness.get();
        Optional<String> id = poolId.get();
        Map<String, Object> status = new LinkedHashMap<>();
        status.put("node", identity.node());
        status.put("zone", identity.zone());
        status.put("pool", identity.pool());
        status.put("formed", id.isPresent());
        status.put("poolId", id.orElse(null));
        status.put("ready", now.ready());
        status.put("version", identity.version());
        sections.forEach(section -> section.addTo(status));
        status.put("notReady", now.ready() ? null : now.reasons());
        status.put("groups", replicas.get().stream().map(StatusReport::describe).toList());
        return AdminResponse.json(200, status);
    }

    private static NodeStatus.Group describe(Replica.Status replica) {
        return new NodeStatus.Group(
                replica.group(),
                replica.role(),
                replica.leader(),
                replica.term(),
                replica.appliedIndex(),
                replica.committedIndex(),
                replica.peers());
    }
}
