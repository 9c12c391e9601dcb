package dev.tepui.operator.status;

import dev.tepui.admin.TableState;
import dev.tepui.admin.TableState.Replica;
import dev.tepui.crd.definition.EffectiveDefinition.Advice;
import dev.tepui.crd.v1alpha1.PoolPeer;
import dev.tepui.crd.v1alpha1.ReplicaDescription;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.TableReplica;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.observe.ObservedTable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Computes the replication status of a global table's replicas in other regions. */
final class ReplicaStatusOf {
    private static final String FAILED = "CREATION_FAILED";

    /** Anti-entropy runs every few hours, and the next run finds the items that the previous one repaired. */
    private static final long EQUAL_WITHIN_SECONDS = 172_800;

    private ReplicaStatusOf() {}

    /** One entry for each other region, null when there are none. */
    static List<ReplicaDescription> entries(TableState state, Instant now) {
        List<ReplicaDescription> entries = state.replicas().stream()
                .map(replica -> new ReplicaDescription(
                        null,
                        null,
                        // The time of the oldest pending change is meaningful only if the replica lags.
                        isBehind(replica, now) ? StatusTimes.text(replica.oldestChangeAt()) : null,
                        null,
                        replica.region(),
                        null,
                        replica.status(),
                        replica.reason(),
                        null,
                        null,
                        null))
                .toList();
        return entries.isEmpty() ? null : entries;
    }

    private static boolean isBehind(Replica replica, Instant now) {
        return replica.oldestChangeAt() != null
                && DeliveryLag.isBehind(
                        now.getEpochSecond() - replica.oldestChangeAt().longValue());
    }

    /** Which regions a new table waits for, and how to go on without them; empty when it waits for none. */
    static Optional<String> awaited(TableState state) {
        List<Replica> awaited =
                state.replicas().stream().filter(replica -> !replica.isActive()).toList();
        return awaited.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "The table rejects requests until the other regions have sent their items. " + reported(awaited)
                                + " To continue without the items of a region, remove it from spec.tableReplicas.");
    }

    /** Whether all other regions are in sync with this one; empty if there are none. */
    static Optional<Fact> fact(TableState state, Instant now) {
        List<Replica> replicas = state.replicas();
        if (replicas.isEmpty()) {
            return Optional.empty();
        }
        List<Replica> rejected =
                replicas.stream().filter(ReplicaStatusOf::isRejected).toList();
        if (!rejected.isEmpty()) {
            return Optional.of(
                    Fact.isFalse(ConditionType.REPLICAS_SYNCED, ConditionReason.REPLICA_REFUSED, reported(rejected)));
        }
        List<Replica> behind =
                replicas.stream().filter(replica -> isBehind(replica, now)).toList();
        if (!behind.isEmpty()) {
            List<String> names = behind.stream().map(Replica::region).toList();
            List<Replica> explained =
                    behind.stream().filter(replica -> replica.reason() != null).toList();
            return Optional.of(Fact.isFalse(
                    ConditionType.REPLICAS_SYNCED,
                    ConditionReason.REPLICA_BEHIND,
                    (DeliveryLag.sentence("region", names) + " " + reported(explained)).strip()));
        }
        List<String> diverged = replicas.stream()
                .filter(replica -> isDiverged(replica, now))
                .map(Replica::region)
                .toList();
        if (!diverged.isEmpty()) {
            return Optional.of(Fact.isFalse(
                    ConditionType.REPLICAS_SYNCED,
                    ConditionReason.REPLICA_UNEQUAL,
                    "Anti-entropy has not confirmed identical items for more than two days: region "
                            + String.join(", ", diverged) + "."));
        }
        List<Replica> changing =
                replicas.stream().filter(replica -> !replica.isActive()).toList();
        return Optional.of(
                changing.isEmpty()
                        ? Fact.isTrue(
                                ConditionType.REPLICAS_SYNCED,
                                ConditionReason.DELIVERING,
                                "All regions of the table replicate their changes to each other"
                                        + (replicas.stream().allMatch(replica -> replica.lastEqualAt() != null)
                                                ? ", and anti-entropy found their items identical."
                                                : "."))
                        : Fact.isUnknown(ConditionType.REPLICAS_SYNCED, ConditionReason.UPDATING, reported(changing)));
    }

    private static boolean isDiverged(Replica replica, Instant now) {
        return replica.lastEqualAt() != null
                && now.getEpochSecond() - replica.lastEqualAt().longValue() > EQUAL_WITHIN_SECONDS;
    }

    /** A delivery failure is reported only once it causes lag. Any other reason concerns the table itself. */
    private static boolean isRejected(Replica replica) {
        return FAILED.equals(replica.status())
                || replica.isActive() && replica.reason() != null && replica.oldestChangeAt() == null;
    }

    private static String reported(List<Replica> replicas) {
        return replicas.stream()
                .map(replica -> replica.region()
                        + (replica.isActive() ? "" : " is " + replica.status())
                        + (replica.reason() == null ? "." : ": " + replica.reason() + "."))
                .collect(Collectors.joining(" "));
    }

    /** The advice for a Table that requests replicas in a pool that cannot provide them. */
    static Optional<Advice> advice(ObservedTable observed) {
        List<TableReplica> wanted = observed.table().getSpec().getTableReplicas();
        Optional<StoragePool> pool = observed.pool().filter(Member::areBootstrapped);
        if (wanted == null || pool.isEmpty()) {
            return Optional.empty();
        }
        String own = pool.get().getSpec().getRegion();
        if (wanted.stream().allMatch(replica -> own.equals(replica.regionName()))) {
            return Optional.empty();
        }
        if (Tenancy.of(observed.table()).isTenant()) {
            return Optional.of(new Advice(
                    ConditionReason.FIELD_WITHOUT_EFFECT,
                    "tableReplicas: the tenants of a shared pool cannot have global tables, so this table has no"
                            + " replicas. Use a pool of your own."));
        }
        String why = !Member.supportRegions(pool.get())
                ? "takes effect when all members of the pool run a release that supports it."
                : PoolPeer.areWanted(pool.get())
                        ? null
                        : "the pool has no peer regions; add them to spec.peers of the StoragePool "
                                + observed.poolNames().name() + ".";
        return Optional.ofNullable(why)
                .map(text -> new Advice(ConditionReason.FIELD_WITHOUT_EFFECT, "tableReplicas: " + text));
    }
}
