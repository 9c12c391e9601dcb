package dev.tepui.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * What a pool reports about its predecessors in the object store.
 *
 * @param searched whether the pool knows its predecessors
 * @param problem why it cannot read their objects; null if it can
 * @param heldNames the first few of the {@code heldCount} tables that it holds back
 * @param predecessors their IDs, until the pool has taken over the backups of all of them
 * @param lostPools the IDs that have been declared dead
 * @param tables the held tables that were asked for; null in a member's status
 */
public record RecoveryState(
        boolean searched,
        String problem,
        int heldCount,
        List<String> heldNames,
        List<String> predecessors,
        List<String> lostPools,
        List<HeldTable> tables) {

    public RecoveryState {
        heldNames = heldNames == null ? List.of() : List.copyOf(heldNames);
        predecessors = predecessors == null ? List.of() : List.copyOf(predecessors);
        lostPools = lostPools == null ? List.of() : List.copyOf(lostPools);
    }

    /**
     * A table of a predecessor that the pool does not create empty.
     *
     * @param regions the other regions in which it had replicas
     * @param peer one of them that serves the table now; null if none does
     * @param backupArn its latest recovery point; null if none can be chosen automatically
     * @param time of that recovery point, epoch seconds
     * @param definition of the table at that recovery point
     */
    public record HeldTable(
            String name, List<String> regions, String peer, String backupArn, Double time, ObjectNode definition) {}

    /** The {@link #tables}, or none if they were not asked for. */
    public List<HeldTable> heldTables() {
        return tables == null ? List.of() : tables;
    }

    /** Whether the backups of all predecessors are available in the pool. */
    public boolean isTakenOver() {
        return searched && predecessors.isEmpty();
    }
}
