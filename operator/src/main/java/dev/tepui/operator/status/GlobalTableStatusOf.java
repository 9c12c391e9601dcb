package dev.tepui.operator.status;

import dev.tepui.crd.v1alpha1.AckResourceMetadata;
import dev.tepui.crd.v1alpha1.GlobalTable;
import dev.tepui.crd.v1alpha1.GlobalTableReplica;
import dev.tepui.crd.v1alpha1.GlobalTableStatus;
import dev.tepui.crd.v1alpha1.ReplicaDescription;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.Annotations;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Computes the status of a GlobalTable from the Table whose regions it specifies. */
public final class GlobalTableStatusOf {
    private static final String ACTIVE = "ACTIVE";
    private static final String CREATING = "CREATING";
    private static final String UPDATING = "UPDATING";

    private GlobalTableStatusOf() {}

    /**
     * Computes the status.
     *
     * @param table the Table that the GlobalTable refers to; empty if there is none
     * @param counts the GlobalTable that is in effect for that table
     */
    public static GlobalTableStatus compute(
            GlobalTable global, Optional<Table> table, Optional<GlobalTable> counts, Instant now) {
        GlobalTableStatus before = Objects.requireNonNullElseGet(global.getStatus(), GlobalTableStatus::new);
        List<Fact> facts = facts(global, table, counts);
        boolean active = facts.getFirst().truth() == Fact.Truth.TRUE;
        boolean wasActive = ACTIVE.equals(before.globalTableStatus) || UPDATING.equals(before.globalTableStatus);
        GlobalTableStatus status = new GlobalTableStatus();
        status.globalTableStatus = active ? ACTIVE : wasActive ? UPDATING : CREATING;
        status.creationDateTime = global.getMetadata().getCreationTimestamp();
        status.ackResourceMetadata = new AckResourceMetadata(
                "arn:aws:dynamodb::" + TableStatusOf.ACCOUNT + ":global-table/" + global.getSpec().globalTableName,
                TableStatusOf.ACCOUNT,
                TableStatusOf.PARTITION,
                table.flatMap(GlobalTableStatusOf::region).orElse(""));
        status.lastHandledReconcileAt = Annotations.reconcileRequestedAt(global);
        Long generation = global.getMetadata().getGeneration();
        status.observedGeneration = generation;
        status.conditions = Conditions.merge(before.conditions, facts, generation, now);
        return status;
    }

    /** The first fact is Ready. */
    private static List<Fact> facts(GlobalTable global, Optional<Table> table, Optional<GlobalTable> counts) {
        String name = global.getMetadata().getName();
        Optional<String> other =
                counts.map(first -> first.getMetadata().getName()).filter(first -> !first.equals(name));
        if (other.isPresent()) {
            return Fact.ofRejection(
                    ConditionReason.NAME_IN_USE,
                    "The GlobalTable " + other.get() + " already specifies the regions of this table.");
        }
        if (table.isEmpty()) {
            return waiting(
                    ConditionReason.TABLE_NOT_FOUND,
                    "There is no Table in this namespace whose tableName is " + global.getSpec().globalTableName + ".");
        }
        String resource = table.get().getMetadata().getName();
        if (table.get().getSpec().tableReplicas != null) {
            return Fact.ofRejection(
                    ConditionReason.REPLICAS_SAID,
                    "The Table " + resource
                            + " already specifies spec.tableReplicas. Remove that field or delete this GlobalTable.");
        }
        if (table.get().getSpec().migration != null
                || Optional.ofNullable(table.get().getStatus())
                        .map(status -> status.migration)
                        .isPresent()) {
            return waiting(
                    ConditionReason.CREATING,
                    "The regions are added when you have cut over and removed spec.migration from the Table " + resource
                            + ", and the migration has ended.");
        }
        List<Condition> conditions = ResourceStatus.conditionsOf(table.get().getStatus());
        Optional<Fact> stalled = factOf(conditions, ConditionType.STALLED, Fact.Truth.TRUE);
        if (stalled.isPresent()) {
            return Fact.ofRejection(
                    stalled.get().reason(),
                    "Table " + resource + ": " + stalled.get().message());
        }
        Optional<Fact> notReady = factOf(conditions, ConditionType.READY, Fact.Truth.FALSE);
        if (notReady.isPresent()) {
            return waiting(
                    notReady.get().reason(),
                    "Table " + resource + ": " + notReady.get().message());
        }
        Optional<Fact> synced = Conditions.factOf(conditions, ConditionType.REPLICAS_SYNCED);
        List<String> without = missingRegions(global, table.get());
        if (!without.isEmpty()) {
            return waiting(
                    synced.filter(fact -> fact.truth() == Fact.Truth.FALSE)
                            .map(Fact::reason)
                            .orElse(ConditionReason.CREATING),
                    "Waiting for the replicas in " + String.join(", ", without) + ". "
                            + synced.filter(fact -> fact.truth() != Fact.Truth.TRUE)
                                    .map(fact -> "Table " + resource + ": " + fact.message())
                                    .orElse("Check spec.peers and the status of the StoragePool."));
        }
        String message = "All regions have the table.";
        // Like the Table, it stays Ready while a region lags or has other settings.
        return Stream.concat(
                        Stream.of(
                                Fact.isTrue(ConditionType.READY, ConditionReason.ACTIVE, message),
                                Fact.isTrue(ConditionType.RESOURCE_SYNCED, ConditionReason.ACTIVE, message)),
                        synced.stream())
                .toList();
    }

    private static Optional<Fact> factOf(List<Condition> conditions, ConditionType type, Fact.Truth truth) {
        return Conditions.factOf(conditions, type).filter(fact -> fact.truth() == truth);
    }

    /** The regions that do not have the table yet. The pool's own region always has it. */
    private static List<String> missingRegions(GlobalTable global, Table table) {
        String own = region(table).orElse(null);
        List<String> active =
                Optional.ofNullable(table.getStatus()).map(status -> status.replicas).orElse(List.of()).stream()
                        .filter(replica -> ACTIVE.equals(replica.replicaStatus()))
                        .map(ReplicaDescription::regionName)
                        .toList();
        return global.getSpec().replicationGroup.stream()
                .map(GlobalTableReplica::regionName)
                .filter(region -> !region.equals(own) && !active.contains(region))
                .toList();
    }

    private static Optional<String> region(Table table) {
        return Optional.ofNullable(table.getStatus())
                .map(status -> status.ackResourceMetadata)
                .map(AckResourceMetadata::region);
    }

    private static List<Fact> waiting(ConditionReason reason, String message) {
        return Fact.ofProgress(Fact.Truth.FALSE, reason, message);
    }
}
