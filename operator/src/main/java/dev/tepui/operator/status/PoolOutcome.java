package dev.tepui.operator.status;

import dev.tepui.operator.observe.LostVolume;
import dev.tepui.operator.plan.pool.DesiredCells;
import java.util.List;
import java.util.Optional;

/**
 * The result of applying a plan to a pool.
 *
 * @param formed the identifier with which all members have just bootstrapped the pool; empty if no bootstrap was
 *     requested, or not all members agreed
 * @param conflicts the kind and name of objects that could not be applied because they have another owner
 * @param refused the kind and name of objects that the API server rejected, with its message
 * @param rebuilt the member whose PVC was deleted so that it gets a new volume; usually empty
 * @param expansionRejected the API server's message if it rejected a volume expansion; otherwise empty
 * @param scaled the cell count that autoscaling wrote to the spec; empty if it is unchanged
 * @param notices the events of a change of members
 * @param access the result of the client authentication plan
 * @param regions the result of peering the pool with those of other regions
 */
public record PoolOutcome(
        Optional<String> formed,
        List<String> conflicts,
        List<String> refused,
        Optional<LostVolume> rebuilt,
        Optional<String> expansionRejected,
        Optional<DesiredCells> scaled,
        List<Notice> notices,
        AccessOutcome access,
        RegionOutcome regions) {}
