package dev.tepui.operator.plan.table;

import dev.tepui.admin.KeptState;
import dev.tepui.admin.TableState;
import dev.tepui.admin.text.Shell;
import dev.tepui.crd.v1alpha1.AttributeDefinition;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.KeySchemaElement;
import dev.tepui.crd.v1alpha1.KeyType;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableSpec;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.operator.desired.DeletionNote;
import dev.tepui.operator.desired.TableFromCreateTable;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.DeletionPolicy;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.observe.ObservedBackup;
import dev.tepui.operator.observe.ObservedTable;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides whether a Table or Backup without data brings back what the pool has kept of a deleted one. */
public sealed interface UndoPlan {
    /** Nothing is brought back. */
    record None() implements UndoPlan {}

    /** Bring this back for the resource with that UID. */
    record Undo(PoolAccess access, KeptState kept, String resource) implements UndoPlan {}

    /** The resource must not get new data yet. */
    record Wait(ConditionReason reason, String message) implements UndoPlan {}

    /** @param kept lists what the account keeps; called only if the resource has no data */
    static UndoPlan of(ObservedTable observed, Function<PoolAccess, NodeResponse<List<KeptState>>> kept) {
        NodeResponse<TableState> inPool = observed.inPool().orElse(null);
        String draining = inPool instanceof NodeResponse.Ok<TableState>(TableState state) && state.isDeleting()
                ? state.id()
                : null;
        if (draining == null && !(inPool instanceof NodeResponse.NotFound)) {
            return new None();
        }
        PoolAccess access = observed.access().orElseThrow();
        if (!(kept.apply(access) instanceof NodeResponse.Ok<List<KeptState>>(List<KeptState> all))) {
            return unreachable(observed.poolNames());
        }
        return newest(all, KeptState.Kind.TABLE, entry -> isOf(observed.table(), entry))
                .filter(entry -> draining == null || draining.equals(entry.id()))
                .<UndoPlan>map(
                        entry -> entry.evictedAt() == null ? new Undo(access, entry, observed.uid()) : evicted(entry))
                .orElseGet(None::new);
    }

    /** @param kept lists what the account keeps; called only if the resource has no data */
    static UndoPlan of(ObservedBackup observed, Function<PoolAccess, NodeResponse<List<KeptState>>> kept) {
        if (!(observed.inPool().orElse(null) instanceof NodeResponse.NotFound)) {
            return new None();
        }
        PoolAccess access = observed.access().orElseThrow();
        if (!(kept.apply(access) instanceof NodeResponse.Ok<List<KeptState>>(List<KeptState> all))) {
            return unreachable(observed.poolNames());
        }
        return newest(all, KeptState.Kind.BACKUP, entry -> isOf(observed.backup(), entry))
                .<UndoPlan>map(entry -> new Undo(access, entry, observed.uid()))
                .orElseGet(None::new);
    }

    private static Optional<KeptState> newest(List<KeptState> all, KeptState.Kind kind, Predicate<KeptState> matches) {
        return all.reversed().stream()
                .filter(entry -> entry.kind() == kind && matches.test(entry))
                .findFirst();
    }

    /** A resource that has had a table never gets an earlier one of the same name. */
    private static boolean isOf(Table table, KeptState kept) {
        TableSpec spec = table.getSpec();
        String had = table.getStatus() == null ? null : table.getStatus().tableID;
        return kept.name().equals(spec.tableName)
                && (had == null || had.equals(kept.id()))
                && DeletionNote.of(table).accepts(kept)
                && (kept.definition() == null
                        || keyOf(spec).equals(keyOf(TableFromCreateTable.spec(kept.definition()))));
    }

    /** The names and types of the key attributes, by their role. */
    private static Map<KeyType, List<AttributeDefinition>> keyOf(TableSpec spec) {
        return spec.keySchema.stream()
                .collect(Collectors.groupingBy(
                        KeySchemaElement::keyType,
                        Collectors.flatMapping(
                                element -> spec.attributeDefinitions.stream()
                                        .filter(attribute ->
                                                attribute.attributeName().equals(element.attributeName())),
                                Collectors.toList())));
    }

    private static boolean isOf(Backup backup, KeptState kept) {
        // The operator may create such a resource for a backup that it has listed just before the deletion.
        if (Labels.isManagedByOperator(backup)
                && Annotations.backupArn(backup) != null
                && DeletionPolicy.of(backup) == DeletionPolicy.RETAIN) {
            return false;
        }
        return ObservedBackup.arnOf(backup)
                .map(arn -> arn.endsWith("/" + kept.id()))
                .orElseGet(() -> kept.name().equals(backup.getSpec().backupName)
                        && kept.tableName().equals(backup.getSpec().tableName)
                        && DeletionNote.of(backup).accepts(kept));
    }

    private static Wait unreachable(PoolNames pool) {
        return new Wait(
                ConditionReason.POOL_UNREACHABLE, TablePlan.unreachable(pool).message());
    }

    private static Wait evicted(KeptState kept) {
        return new Wait(
                ConditionReason.UNDO_BLOCKED,
                "The table is not created empty: the pool kept its predecessor, but deleted that at "
                        + Instant.ofEpochSecond(kept.evictedAt().longValue())
                        + " to free disk space. To restore a backup, set spec.restoreFrom. To start empty, run: "
                        + Shell.command("kubectl tepui purge table", kept.name()));
    }
}
