package dev.tepui.operator.status;

import dev.tepui.admin.TableState;
import dev.tepui.admin.TableState.IndexState;
import dev.tepui.crd.v1alpha1.GlobalSecondaryIndex;
import dev.tepui.crd.v1alpha1.GlobalSecondaryIndexDescription;
import dev.tepui.crd.v1alpha1.ProgressEstimate;
import dev.tepui.crd.v1alpha1.ProvisionedThroughput;
import dev.tepui.crd.v1alpha1.ProvisionedThroughputDescription;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.crd.v1alpha1.VectorIndex;
import dev.tepui.crd.v1alpha1.VectorIndexDescription;
import dev.tepui.operator.desired.TableFromCreateTable;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Builds the index descriptions in a Table's status. Indexes that are being deleted are no longer in the pool's table
 * definition, so their details are taken from the previous status.
 */
record IndexDescriptions(Table table, TableState state) {
    /** Null when there are none. */
    List<GlobalSecondaryIndexDescription> global() {
        return each(state.globalSecondaryIndexes(), index -> {
            Optional<GlobalSecondaryIndex> definition = find(
                    TableFromCreateTable.spec(state.definition()).globalSecondaryIndexes,
                    known -> known.indexName().equals(index.name()));
            return definition
                    .map(known -> description(index, known))
                    .orElseGet(() -> descriptionOfDeleting(
                            index,
                            find(
                                    before(status -> status.globalSecondaryIndexesDescriptions),
                                    known -> known.indexName().equals(index.name()))));
        });
    }

    /** Null when there are none. */
    List<VectorIndexDescription> vectors() {
        return each(state.vectorIndexes(), index -> {
            Optional<VectorIndex> definition = find(
                            TableFromCreateTable.spec(state.definition()).vectorIndexes,
                            known -> known.indexName().equals(index.name()))
                    .or(() -> find(
                                    before(status -> status.vectorIndexesDescriptions),
                                    known -> known.indexName().equals(index.name()))
                            .map(IndexDescriptions::definition));
            return new VectorIndexDescription(
                    index.backfillPercent(),
                    index.backfilling() ? true : null,
                    definition.map(VectorIndex::dimensions).orElse(null),
                    definition.map(VectorIndex::distanceFunction).orElse(null),
                    index.arn(),
                    index.name(),
                    index.sizeBytes(),
                    index.status(),
                    index.itemCount(),
                    definition.map(VectorIndex::projection).orElse(null),
                    definition.map(VectorIndex::searchSchema).orElse(null),
                    definition.map(VectorIndex::vectorAttribute).orElse(null));
        });
    }

    private static <T> List<T> each(List<IndexState> indexes, Function<IndexState, T> description) {
        return indexes.isEmpty() ? null : indexes.stream().map(description).toList();
    }

    private <T> List<T> before(Function<TableStatus, List<T>> descriptions) {
        return Optional.ofNullable(table.getStatus()).map(descriptions).orElse(null);
    }

    private static <T> Optional<T> find(List<T> listOrNull, Predicate<T> wanted) {
        return Stream.ofNullable(listOrNull)
                .flatMap(List::stream)
                .filter(wanted)
                .findFirst();
    }

    private static VectorIndex definition(VectorIndexDescription known) {
        return new VectorIndex(
                known.dimensions(),
                known.distanceFunction(),
                known.indexName(),
                known.projection(),
                known.searchSchema(),
                known.vectorAttribute());
    }

    private static GlobalSecondaryIndexDescription description(IndexState index, GlobalSecondaryIndex definition) {
        return new GlobalSecondaryIndexDescription(
                index.backfillPercent(),
                index.backfilling() ? true : null,
                index.arn(),
                index.name(),
                index.sizeBytes(),
                index.status(),
                index.itemCount(),
                definition.keySchema(),
                definition.onDemandThroughput(),
                definition.projection(),
                capacity(definition.provisionedThroughput()),
                null,
                estimate(index.estimate()));
    }

    /** Null when there is none. */
    static ProgressEstimate estimate(TableState.Estimate estimateOrNull) {
        return estimateOrNull == null
                ? null
                : new ProgressEstimate(estimateOrNull.itemsPerSecond(), estimateOrNull.secondsLeft());
    }

    private static GlobalSecondaryIndexDescription descriptionOfDeleting(
            IndexState index, Optional<GlobalSecondaryIndexDescription> before) {
        return new GlobalSecondaryIndexDescription(
                null,
                null,
                index.arn(),
                index.name(),
                index.sizeBytes(),
                index.status(),
                index.itemCount(),
                before.map(GlobalSecondaryIndexDescription::keySchema).orElse(null),
                before.map(GlobalSecondaryIndexDescription::onDemandThroughput).orElse(null),
                before.map(GlobalSecondaryIndexDescription::projection).orElse(null),
                before.map(GlobalSecondaryIndexDescription::provisionedThroughput)
                        .orElse(null),
                null,
                null);
    }

    /** Null when there is none. */
    static ProvisionedThroughputDescription capacity(ProvisionedThroughput capacityOrNull) {
        return capacityOrNull == null
                ? null
                : new ProvisionedThroughputDescription(
                        null, null, null, capacityOrNull.readCapacityUnits(), capacityOrNull.writeCapacityUnits());
    }
}
