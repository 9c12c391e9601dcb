package dev.tepui.operator.plan.pool;

import dev.tepui.admin.RecoveryState;
import dev.tepui.admin.RecoveryState.HeldTable;
import dev.tepui.crd.v1alpha1.RecoveryPolicy;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableSpec;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.desired.TableFromCreateTable;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.RecoverySettings;
import dev.tepui.operator.observe.TableObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The plan for a pool that recovers from a total loss. The pool's recovery policy also applies to held tables without a
 * Table resource, such as those that an SDK created.
 *
 * @param lostPools the pools to declare dead
 * @param skip the names of the tables to discard
 * @param create the specs of the Table resources to create; the table reconciler then restores them
 */
public record TakeoverPlan(List<String> lostPools, List<String> skip, List<TableSpec> create) {
    /**
     * GitOps controllers apply Tables once their pool is Ready. A table is assumed to have no manifest if none is
     * applied within this period.
     */
    private static final Duration MANIFEST_GRACE = Duration.ofSeconds(30);

    /** @param resources all Tables of the namespace that {@code state} is about */
    public static TakeoverPlan of(StoragePool pool, RecoveryState state, List<Table> resources, Instant now) {
        Set<String> claimed = resources.stream()
                .filter(table -> TableObserver.poolOf(table).equals(PoolNames.of(pool)))
                .map(table -> table.getSpec().tableName)
                .collect(Collectors.toSet());
        List<HeldTable> unclaimed = state.isTakenOver() && wasReadyAt(pool, now.minus(MANIFEST_GRACE))
                ? state.heldTables().stream()
                        .filter(table -> !claimed.contains(table.name()))
                        .toList()
                : List.of();
        RecoveryPolicy policy = RecoverySettings.policy(pool);
        return new TakeoverPlan(
                RecoverySettings.lostPools(pool),
                unclaimed.stream()
                        .filter(table -> policy == RecoveryPolicy.Skip)
                        .map(HeldTable::name)
                        .toList(),
                unclaimed.stream()
                        .filter(table -> policy == RecoveryPolicy.Restore && table.definition() != null)
                        .map(table -> TableFromCreateTable.spec(table.definition()))
                        .toList());
    }

    /** Whether the pool has to be sent {@link #lostPools} and {@link #skip}. */
    public boolean changes(RecoveryState state) {
        return !lostPools.equals(state.lostPools()) || !skip.isEmpty();
    }

    private static boolean wasReadyAt(StoragePool pool, Instant time) {
        return ResourceStatus.isTrue(pool.getStatus(), ConditionType.READY)
                && !Instant.parse(ResourceStatus.conditionOf(pool.getStatus(), ConditionType.READY)
                                .orElseThrow()
                                .getLastTransitionTime())
                        .isAfter(time);
    }
}
