package dev.tepui.operator.plan.pool;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.RecoveryPolicy;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.RecoverySettings;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ObservedPool;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Decides whether the operator bootstraps a pool.
 *
 * <p>Bootstrap is the only step that can destroy data, because the members start with empty replication groups. If all
 * volumes were lost, or members merely responded before they found their data, a second bootstrap would present an
 * empty pool as healthy, and the next writes would make the loss permanent. The rules are therefore:
 *
 * <ol>
 *   <li>A pool whose status has ever reported {@code formed} is never bootstrapped again under its ID, regardless of
 *       what its members report. If all members are empty and its recovery settings allow it, they bootstrap a
 *       successor. The successor has a different ID, so it holds back the tables that it finds in the object store.
 *   <li>A new pool is bootstrapped only if all members respond, because an unreachable member may hold data. Its spec
 *       must also be settled, and all members must have been started with that spec.
 *   <li>If members are bootstrapped but the status does not show it, the status was lost: the operator crashed between
 *       bootstrap and the status update, or the resource was recreated over retained volumes. The operator then trusts
 *       the members. If a majority is bootstrapped or a leader exists, a member that is not bootstrapped has lost its
 *       data and rejoins automatically.
 *   <li>A minority of any cell that is bootstrapped under this resource's own UID and has no leader indicates an
 *       interrupted bootstrap, which is completed with the same ID. A minority with a different ID is the remainder of
 *       a pool that lost its majority, and must never be overwritten by a bootstrap.
 *   <li>Data of a pool with other zones is not adopted, because the members of those zones would not run.
 * </ol>
 */
public sealed interface BootstrapPlan {
    /** Wait, because members are missing. */
    record Waiting() implements BootstrapPlan {}

    /** Restart these members. They were started with different zones or cells, and would bootstrap that layout. */
    record Restart(List<String> hosts) implements BootstrapPlan {}

    /**
     * Write the pool ID into the status before bootstrap. The API server then rejects changes to zones, groups and
     * storage class, so the pool is bootstrapped with their values at that time.
     */
    record Settle(String poolId) implements BootstrapPlan {}

    /** Send the bootstrap request to all members. */
    record Form(String poolId, List<String> hosts) implements BootstrapPlan {}

    /** The pool is bootstrapped. */
    record Formed(String poolId) implements BootstrapPlan {}

    /** All members are empty, although the pool was bootstrapped. */
    record DataLost() implements BootstrapPlan {}

    /** Members hold data of different pools. */
    record Mismatch(String message) implements BootstrapPlan {}

    static BootstrapPlan decide(ObservedPool observed) {
        StoragePool pool = observed.pool();
        return Member.areBootstrapped(pool)
                ? afterBootstrap(observed, pool.getStatus().poolID)
                : beforeBootstrap(observed, pool);
    }

    /** Whether the pool has been bootstrapped, or members hold data even though it has not. */
    default boolean mayHoldData() {
        return this instanceof Formed || this instanceof DataLost || this instanceof Mismatch;
    }

    private static BootstrapPlan afterBootstrap(ObservedPool observed, String poolId) {
        SortedSet<String> ids = formedIds(observed);
        // Derived, so that an interrupted bootstrap resumes under the same identifier.
        String successor = UUID.nameUUIDFromBytes(("successor of " + poolId).getBytes(StandardCharsets.UTF_8))
                .toString();
        Form bootstrap = new Form(successor, List.copyOf(observed.members().keySet()));
        if (ids.isEmpty()) {
            if (!observed.allResponded()) {
                return new Formed(poolId);
            }
            StoragePool pool = observed.pool();
            // Kept volumes have the writes that the object store lacks.
            boolean recovers = RecoverySettings.policy(pool) == RecoveryPolicy.Restore
                            && observed.volumes().detached().isEmpty()
                    || RecoverySettings.lostPools(pool).contains(poolId);
            return recovers ? bootstrap : new DataLost();
        }
        if (ids.equals(Set.of(successor))) {
            return isComplete(observed) ? new Formed(successor) : observed.allResponded() ? bootstrap : new Waiting();
        }
        boolean same = ids.size() == 1 && ids.first().equals(poolId);
        if (!same) {
            return mismatch(poolId, ids);
        }
        // Members that have recorded the pool ID reject the bootstrap of a successor, whatever the recovery settings.
        boolean empty = observed.allResponded() && observed.statuses().stream().allMatch(BootstrapPlan::isEmpty);
        return empty ? new DataLost() : new Formed(poolId);
    }

    /** A member lists the replicas on its volume even while it starts. An unsupported release may list none. */
    private static boolean isEmpty(NodeStatus node) {
        return !node.formed()
                || node.quorum() != null && node.quorum().replicas().isEmpty();
    }

    private static BootstrapPlan beforeBootstrap(ObservedPool observed, StoragePool pool) {
        String uid = pool.getMetadata().getUid();
        SortedSet<String> ids = formedIds(observed);
        if (ids.size() > 1) {
            return mismatch(uid, ids);
        }
        Optional<List<String>> otherZones = observed.placement()
                .map(placement -> Member.zonesIn(placement.members()))
                .filter(zones -> !zones.equals(
                        pool.getSpec().zones.stream().map(PoolZone::name).toList()));
        if (otherZones.isPresent()) {
            return new Mismatch(
                    "The volumes hold the data of a pool with the zones " + String.join(", ", otherZones.get())
                            + ". Set spec.zones to these zones, in this order,"
                            + " and delete the StatefulSets of other zones.");
        }
        if (ids.size() == 1 && (ids.first().equals(uid) ? isComplete(observed) : established(observed))) {
            return new Formed(ids.first());
        }
        if (!observed.allResponded()) {
            return new Waiting();
        }
        if (ids.size() == 1 && !ids.first().equals(uid)) {
            return mismatch(uid, ids);
        }
        List<String> outdated = observed.members().entrySet().stream()
                .filter(member -> ids.isEmpty() && hasOutdatedMemberList(member.getValue(), pool))
                .map(Map.Entry::getKey)
                .toList();
        if (!outdated.isEmpty()) {
            return new Restart(outdated);
        }
        boolean settled = pool.getStatus() != null && uid.equals(pool.getStatus().poolID);
        return settled ? new Form(uid, List.copyOf(observed.members().keySet())) : new Settle(uid);
    }

    /** Members read the member list at startup. A member that does not report it runs an unsupported release. */
    private static boolean hasOutdatedMemberList(NodeResponse<NodeStatus> response, StoragePool pool) {
        return response instanceof NodeResponse.Ok<NodeStatus> ok
                && ok.value().placement() != null
                && !Member.list(Member.of(pool)).equals(ok.value().placement().members());
    }

    /** Members hold no election until a majority of every cell is bootstrapped. */
    private static boolean isComplete(ObservedPool observed) {
        List<String> zoneMajor = List.copyOf(observed.members().keySet());
        int cells = Member.cells(observed.pool());
        return hasLeader(observed)
                || zoneMajor.stream()
                        .collect(Collectors.groupingBy(host -> zoneMajor.indexOf(host) % cells, Collectors.toSet()))
                        .values()
                        .stream()
                        .allMatch(cell -> isMajorityFormed(observed, cell));
    }

    private static boolean established(ObservedPool observed) {
        return hasLeader(observed)
                || isMajorityFormed(observed, observed.members().keySet());
    }

    private static boolean hasLeader(ObservedPool observed) {
        return observed.catalogueHasLeader() || observed.groupsWithLeader() > 0;
    }

    private static boolean isMajorityFormed(ObservedPool observed, Set<String> hosts) {
        long formed = hosts.stream()
                .filter(host -> observed.members().get(host) instanceof NodeResponse.Ok<NodeStatus> ok
                        && ok.value().formed())
                .count();
        return 2 * formed > hosts.size();
    }

    private static Mismatch mismatch(String expected, SortedSet<String> ids) {
        return new Mismatch(
                "The ID of this pool is " + expected + ", but members hold data of " + String.join(", ", ids)
                        + ". Reattach the volumes that belong to this pool, or delete the volumes that do not.");
    }

    private static SortedSet<String> formedIds(ObservedPool observed) {
        return observed.statuses().stream()
                .filter(NodeStatus::formed)
                .map(node -> String.valueOf(node.poolId()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
