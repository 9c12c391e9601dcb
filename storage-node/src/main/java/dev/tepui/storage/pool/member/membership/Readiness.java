package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.consensus.DiskHealth;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.pool.integrity.damage.Incidents;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Whether a node can serve, derived from the status of its replicas. Pure.
 *
 * @param reasons the reasons why the node is not ready; empty if it is ready
 * @param lacksOnlyLeaders whether the only reason is that groups have no leader; the node holds all data that it knows
 *     of
 * @param isStalled whether that has lasted much longer than an election, and every replica still serves eventually
 *     consistent reads
 */
public record Readiness(List<String> reasons, boolean lacksOnlyLeaders, boolean isStalled) {
    /** A replica is caught up when it is at most this many entries behind its known commit index. */
    public static final long LAG_MAX_ENTRIES = 1_000;

    /** The role of a replica that has stopped after a failure. */
    public static final String ROLE_ERROR = "ERROR";

    /** Creates a result whose reasons prevent serving any request; ready if there are none. */
    public Readiness(List<String> reasons) {
        this(reasons, false);
    }

    /** Creates a result for a node that is not stalled. */
    public Readiness(List<String> reasons, boolean lacksOnlyLeaders) {
        this(reasons, lacksOnlyLeaders, false);
    }

    /** Returns the result for this node once every replica serves eventually consistent reads. */
    public Readiness servingReads() {
        return new Readiness(reasons, lacksOnlyLeaders, lacksOnlyLeaders);
    }

    /**
     * A node is ready when its phase is MEMBER, every local group has a known leader, and every replica has caught up.
     *
     * @param groupsExpected the groups that must be here; other, moving groups are ignored
     * @param caughtUp whether a replica has caught up since it started
     */
    public static Readiness of(
            Membership.Phase phase,
            List<Integer> groupsExpected,
            List<Replica.Status> allReplicas,
            IntPredicate caughtUp) {
        List<Replica.Status> replicas = allReplicas.stream()
                .filter(replica -> groupsExpected.contains(replica.group()))
                .toList();
        List<String> reasons = new ArrayList<>();
        if (phase != Membership.Phase.MEMBER) {
            reasons.add(phase == Membership.Phase.WAITING ? "the pool has not bootstrapped" : "replicas are starting");
        }
        if (replicas.size() < groupsExpected.size()) {
            reasons.add(replicas.size() + " of " + groupsExpected.size() + " replicas are running");
        }
        int leaderless = 0;
        for (Replica.Status replica : replicas) {
            if (isFailed(replica)) {
                reasons.add(Replica.nameOf(replica.group()) + " has failed");
            } else if (replica.leader() == null) {
                leaderless++;
                reasons.add(Replica.nameOf(replica.group()) + " has no leader");
            } else if (!caughtUp.test(replica.group())) {
                reasons.add(Replica.nameOf(replica.group()) + " is catching up");
            } else if (!isCaughtUp(replica)) {
                reasons.add(Replica.nameOf(replica.group()) + " is " + lag(replica) + " entries behind");
            }
        }
        return new Readiness(List.copyOf(reasons), leaderless > 0 && leaderless == reasons.size());
    }

    /**
     * Returns the result for a node with this disk. Unless other members have taken over, the node stays in the Service
     * with a stalled disk, as it does without leaders.
     *
     * @param isWithdrawn whether any replica {@linkplain Replica#isWithdrawn is withdrawn}
     */
    public Readiness withDisk(DiskHealth disk, boolean isWithdrawn) {
        if (disk.isHealthy() || !isWithdrawn && !disk.isStalled()) {
            return this;
        }
        String reason = "the disk is " + disk.state().label();
        return isWithdrawn ? not(reason) : stillInService(Stream.of(reason));
    }

    /**
     * Returns the result for a node whose replicas of these groups apply nothing although they should.
     *
     * @param isReplaced whether other members serve the groups, so that the node can leave the Service
     */
    public Readiness withoutProgress(List<Integer> groups, boolean isReplaced) {
        Readiness result = groups.isEmpty()
                ? this
                : stillInService(groups.stream().map(group -> Replica.nameOf(group) + " makes no progress"));
        return isReplaced ? new Readiness(result.reasons) : result;
    }

    /** Returns the result for a node on which poison entries have stopped these groups. It serves the others. */
    public Readiness withStopped(Set<Integer> groups) {
        return groups.isEmpty()
                ? this
                : stillInService(groups.stream().map(group -> Replica.nameOf(group) + " is stopped at a poison entry"));
    }

    /** Returns the result for a node with damaged or unreadable data. It forwards the affected requests. */
    public Readiness withDamage(Incidents incidents) {
        if (incidents.isRepairPending()) {
            return stillInService(Stream.of("damaged data awaits repair"));
        }
        return incidents.hasOtherCopies() && incidents.hasSuspicions()
                ? stillInService(Stream.of("a file cannot be read"))
                : this;
    }

    private Readiness stillInService(Stream<String> more) {
        List<String> all = Stream.concat(more, reasons.stream()).toList();
        return new Readiness(all, ready() || lacksOnlyLeaders, isStalled);
    }

    /** Not ready for a single reason. */
    public static Readiness not(String reason) {
        return new Readiness(List.of(reason));
    }

    /** Returns whether the node is ready. */
    public boolean ready() {
        return reasons.isEmpty();
    }

    /** Returns whether the replica has applied nearly all entries that it knows to be committed. */
    public static boolean isCaughtUp(Replica.Status replica) {
        return lag(replica) <= LAG_MAX_ENTRIES;
    }

    /** Returns whether the replica has stopped permanently, so that only a process restart helps. */
    public static boolean isFailed(Replica.Status replica) {
        return ROLE_ERROR.equals(replica.role());
    }

    private static long lag(Replica.Status replica) {
        return Math.max(0, replica.committedIndex() - replica.appliedIndex());
    }
}
