package dev.tepui.storage.model.table;

import dev.tepui.storage.model.table.TableChange.IndexChange;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.model.table.TableIndex.Status;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Validates the changes to global secondary indexes and vector indexes in a table update. Only one index can be created
 * or deleted at a time.
 *
 * @param table the current table
 * @param after the definition that the change would produce
 */
record IndexChanges(TableChange change, Table table, TableDefinition after) {
    private static final String ONE_AT_A_TIME =
            "Only 1 online index can be created or deleted simultaneously per table";

    /** Returns the first reason to reject the change, or null if it is valid. */
    ChangeRejection rejection() {
        long createdOrDeleted = change.indexes().stream()
                .filter(one -> !(one instanceof IndexChange.Update))
                .count();
        if (createdOrDeleted > 1) {
            return ChangeRejection.limit(ONE_AT_A_TIME);
        }
        ChangeRejection first = change.indexes().stream()
                .map(this::rejection)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        ChangeRejection next = first == null ? withoutThroughput() : first;
        return next == null ? ofVectors().ofAll() : next;
    }

    private VectorIndexChanges ofVectors() {
        return new VectorIndexChanges(table, after);
    }

    private ChangeRejection rejection(IndexChange one) {
        TableIndex index = table.consumers().indexes().find(one.name());
        return switch (one) {
            case IndexChange.Create create -> ofCreation(create.index(), index);
            case IndexChange.Update update ->
                index == null || !(index.definition() instanceof GlobalIndex global)
                        ? unknown(one.name(), "update")
                        : index.isActive() ? ofUpdate(update, global) : busy(index);
            case IndexChange.Delete ignored ->
                index == null || !(index.definition() instanceof GlobalIndex)
                        ? unknown(one.name(), "delete")
                        : ofDeletion(index);
            case IndexChange.DeleteVectors(var name) -> {
                ChangeRejection rejection = ofVectors().ofDeletion(name, index);
                yield rejection == null ? ofDeletion(index) : rejection;
            }
        };
    }

    private ChangeRejection ofCreation(IndexDefinition wanted, TableIndex present) {
        if (present != null && !present.isActive()) {
            return busy(present);
        }
        if (present != null || isLocal(wanted.name())) {
            return ChangeRejection.validation("Attempting to create an index which already exists");
        }
        if (!table.consumers().indexes().areActive()) {
            return ChangeRejection.limit(ONE_AT_A_TIME);
        }
        for (AttributeDefinition attribute : change.attributes()) {
            TableDefinition.KeyType type = table.definition().typeOf(attribute.name());
            if (type != null && type != attribute.type()) {
                return ChangeRejection.validation(
                        "invalid attribute, SchemaElement redefined should be of same type as previously defined");
            }
        }
        return switch (wanted) {
            case GlobalIndex global -> ofCreation(global);
            case VectorIndex ignored -> ofVectors().ofCreation();
        };
    }

    private ChangeRejection ofCreation(GlobalIndex wanted) {
        if (after.globalIndexes().size() > TableDefinition.GLOBAL_INDEXES_MAX) {
            return ChangeRejection.limit("Number of global secondary indexes exceeds per-table limit of "
                    + TableDefinition.GLOBAL_INDEXES_MAX);
        }
        if (TableDefinition.projectsTooMuch(after.localIndexes(), after.globalIndexes())) {
            return ChangeRejection.validation(TableDefinition.TOO_MANY_PROJECTED);
        }
        GlobalIndex created = find(wanted.name());
        String problem = throughputProblem(wanted.name(), wanted.provisionedThroughput(), wanted.onDemandThroughput());
        if (problem == null && wanted.warmThroughput() != null) {
            problem = WarmThroughputRules.problemOfCreation(
                    wanted.warmThroughput(), created.provisionedThroughput(), wanted.name());
        }
        return problem == null ? null : ChangeRejection.validation(problem);
    }

    private ChangeRejection ofUpdate(IndexChange.Update update, GlobalIndex index) {
        Throughput units = update.provisionedThroughput();
        String problem = throughputProblem(update.name(), units, update.onDemandThroughput());
        if (problem == null
                && units == null
                && update.onDemandThroughput() == null
                && update.warmThroughput() == null) {
            problem = TableChange.indexWithoutThroughput(update.name());
        }
        Throughput present = index.provisionedThroughput();
        if (problem == null
                && units != null
                && TableChange.merged(units, present, 0).equals(present)) {
            problem = TableChange.unchanged(units, update.name());
        }
        if (problem == null && update.warmThroughput() != null) {
            problem = WarmThroughputRules.problemOfUpdate(
                    update.warmThroughput(), index.effectiveWarmThroughput(), update.name());
        }
        return problem == null ? null : ChangeRejection.validation(problem);
    }

    private ChangeRejection ofDeletion(TableIndex index) {
        // A backfilling index may be deleted. Until all groups know of its creation, no second change is propagated.
        if (!index.isActive() && !index.isBackfilling()) {
            return busy(index);
        }
        boolean othersAreBusy =
                table.consumers().indexes().all().stream().anyMatch(other -> other != index && !other.isActive());
        return othersAreBusy ? ChangeRejection.limit(ONE_AT_A_TIME) : null;
    }

    /** Checks that the throughput fits the billing mode. Omitted values always fit. */
    private String throughputProblem(String index, Throughput unitsOrNull, Throughput maximaOrNull) {
        boolean onDemand = after.billingMode() == BillingMode.PAY_PER_REQUEST;
        if (onDemand && unitsOrNull != null) {
            return TableChange.indexNotProvisioned(index);
        }
        return !onDemand && maximaOrNull != null ? TableChange.notOnDemand(maximaOrNull, index) : null;
    }

    /** Every index needs provisioned throughput when its table is provisioned. */
    private ChangeRejection withoutThroughput() {
        if (after.billingMode() == BillingMode.PAY_PER_REQUEST) {
            return null;
        }
        String names = after.globalIndexes().stream()
                .filter(index -> index.provisionedThroughput() == null)
                .map(GlobalIndex::name)
                .collect(Collectors.joining(","));
        return names.isEmpty() ? null : ChangeRejection.validation(TableChange.indexWithoutThroughput(names));
    }

    private ChangeRejection unknown(String name, String action) {
        return isLocal(name)
                ? ChangeRejection.validation(
                        "Cannot " + action + " an index that is not a GlobalSecondaryIndex: " + name)
                : new ChangeRejection(ChangeRejection.Kind.NOT_FOUND, "Requested resource not found");
    }

    private static ChangeRejection busy(TableIndex index) {
        return ChangeRejection.inUse("Index is being " + (index.isWanted() ? "created: " : "deleted: ") + index.name());
    }

    private boolean isLocal(String name) {
        return table.definition().localIndexes().stream()
                .anyMatch(index -> index.name().equals(name));
    }

    private GlobalIndex find(String name) {
        return after.globalIndexes().stream()
                .filter(index -> index.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Validates the creation and deletion of a vector index, in addition to the rules for all indexes.
     *
     * @param table the current table
     * @param after the definition that the change would produce
     */
    private record VectorIndexChanges(Table table, TableDefinition after) {
        /** Returns the reason to reject a new index whose name is unused, or null. */
        ChangeRejection ofCreation() {
            return after.vectorIndexes().size() > VectorIndex.PER_TABLE_MAX
                    ? ChangeRejection.limit("Number of vector secondary indexes exceeds per-table limit of "
                            + VectorIndex.PER_TABLE_MAX)
                    : null;
        }

        /**
         * Returns a rejection if the vector index does not exist or cannot be deleted yet, otherwise null. Does not
         * consider other indexes.
         */
        ChangeRejection ofDeletion(String name, TableIndex indexOrNull) {
            if (indexOrNull == null || !(indexOrNull.definition() instanceof VectorIndex)) {
                return new ChangeRejection(
                        ChangeRejection.Kind.NOT_FOUND,
                        "Requested resource not found: Index " + name + " for table " + table.name());
            }
            return indexOrNull.status() == Status.CREATING
                    ? ChangeRejection.inUse(
                            "Index creation is in resource allocation phase. Retry deletion during backfilling phase"
                                    + " or when the index is active. Table: " + table.name() + " Index: " + name)
                    : null;
        }

        /** Returns a rejection if the resulting set of vector indexes is invalid for the table, otherwise null. */
        ChangeRejection ofAll() {
            String problem = VectorIndexRules.problem(after.vectorIndexes(), after.attributes(), after.billingMode());
            return problem == null ? null : ChangeRejection.validation(problem);
        }
    }
}
