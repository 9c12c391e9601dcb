package dev.tepui.operator.plan.pool;

import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.PoolTenantStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.DeletionPolicy;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ObservedPoolDeletion;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether the deletion of a pool may proceed. Its volumes are always kept. This check protects availability:
 * tables in use must not disappear because their pool was deleted.
 */
public sealed interface PoolDeletion {
    /** Nothing blocks the deletion. */
    record Go() implements PoolDeletion {}

    /** The deletion is blocked. The message gives the reason and the remedy. */
    record Blocked(ConditionReason reason, String message) implements PoolDeletion {
        public Blocked(String message) {
            this(ConditionReason.TABLES_REMAIN, message);
        }
    }

    static PoolDeletion decide(ObservedPoolDeletion observed) {
        if (observed.cascading()) {
            // Nothing can keep the pods, and the deletion of a namespace or CRD leaves at most the volumes.
            return new Go();
        }
        Optional<String> problem = DeletionPolicy.problem(observed.pool());
        if (problem.isPresent()) {
            return new Blocked(ConditionReason.UNKNOWN_DELETION_POLICY, problem.get());
        }
        if (!observed.tableResources().isEmpty()) {
            return new Blocked("Tables use this pool: " + NameList.of(observed.tableResources())
                    + ". The pool is deleted as soon as they have been deleted.");
        }
        if (Annotations.retains(observed.pool().getMetadata().getAnnotations())) {
            return new Go();
        }
        List<String> tenants = Tenancy.statusesOf(observed.pool()).stream()
                .filter(tenant -> tenant.tables() != null && tenant.tables() > 0)
                .map(PoolTenantStatus::namespace)
                .toList();
        if (!tenants.isEmpty()) {
            return new Blocked("The pool holds tables of these namespaces: " + NameList.of(tenants)
                    + ". Have them deleted, or annotate the pool with"
                    + " tepui.dev/deletion-policy: retain to stop it and keep its volumes.");
        }
        // If no member is serving, the tables are not in use, and their volumes are kept.
        return observed.catalogue().map(PoolDeletion::byCatalogue).orElseGet(Go::new);
    }

    private static PoolDeletion byCatalogue(NodeResponse<List<TableState>> catalogue) {
        return switch (catalogue) {
            case NodeResponse.Ok<List<TableState>> ok -> byTables(ok.value());
            case NodeResponse.Unreachable<List<TableState>> unreachable ->
                new Blocked(
                        "The operator cannot list the pool's tables. Deletion continues when the members respond, or"
                                + " when none of them is serving.");
            case NodeResponse.NotFound<List<TableState>> none -> new Go();
            case NodeResponse.Conflict<List<TableState>> conflict -> new Blocked(conflict.message());
            case NodeResponse.Invalid<List<TableState>> invalid -> new Blocked(invalid.message());
        };
    }

    private static PoolDeletion byTables(List<TableState> tables) {
        if (tables.isEmpty()) {
            return new Go();
        }
        return new Blocked("The pool holds tables without a Table resource: "
                + NameList.of(tables.stream().map(TableState::name).sorted().toList())
                + ". Apply their manifests and delete the resources, or annotate the pool with"
                + " tepui.dev/deletion-policy: retain to stop it and keep its volumes.");
    }
}
