package dev.tepui.operator.status;

import dev.tepui.admin.TableState;
import dev.tepui.admin.TableState.Replica;
import dev.tepui.crd.v1alpha1.ReplicaDescription;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Computes the replication status of a global table's replicas in other regions. */
final class ReplicaStatusOf {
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
        return replica.hasFailed()
                || replica.isActive() && replica.reason() != null && replica.oldestChangeAt() == null;
    }

    private static String reported(List<Replica> replicas) {
        return replicas.stream()
                .map(replica -> replica.region()
                        + (replica.isActive() ? "" : " is " + replica.status())
                        + (replica.reason() == null ? "." : ": " + replica.reason() + "."))
                .collect(Collectors.joining(" "));
    }
}
