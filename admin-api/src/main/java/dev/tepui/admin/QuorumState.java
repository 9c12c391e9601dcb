package dev.tepui.admin;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;

/**
 * What a member reports for the detection of quorum loss.
 *
 * @param epoch the recovery epoch of its data; 0 before the first forced recovery
 * @param placement its placement of the groups; opaque
 * @param replicas the groups of which its volume has a replica, whether that runs or not
 * @param stalled the replicas that have had no leader for much longer than an election takes
 * @param plan the unfinished forced recovery that it takes part in, or null
 * @param stopped the groups that a poison entry has stopped on this member
 */
public record QuorumState(
        long epoch,
        String placement,
        List<Integer> replicas,
        List<StalledReplica> stalled,
        RecoveryPlan plan,
        @JsonInclude(NON_EMPTY) List<StoppedGroup> stopped) {

    public QuorumState {
        stopped = stopped == null ? List.of() : List.copyOf(stopped);
    }

    /** For a member without stopped groups. */
    public QuorumState(
            long epoch, String placement, List<Integer> replicas, List<StalledReplica> stalled, RecoveryPlan plan) {
        this(epoch, placement, replicas, stalled, plan, List.of());
    }

    /**
     * The end of a stalled replica's log.
     *
     * @param completeUntilMillis it has all writes that were acknowledged before about this time; 0 if unknown
     */
    public record StalledReplica(int group, long lastTerm, long lastIndex, long completeUntilMillis) {}

    /** Empty unless the member's replica of the group is stalled. */
    public Optional<StalledReplica> stalled(int group) {
        return stalled.stream().filter(replica -> replica.group() == group).findFirst();
    }
}
