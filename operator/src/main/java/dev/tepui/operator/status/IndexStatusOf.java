package dev.tepui.operator.status;

import dev.tepui.admin.TableState;
import dev.tepui.admin.TableState.IndexState;
import dev.tepui.crd.definition.EffectiveDefinition.Advice;
import dev.tepui.crd.v1alpha1.GlobalSecondaryIndex;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.VectorIndex;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes a Table's conditions for its global secondary indexes and vector indexes. */
final class IndexStatusOf {
    /** The reason why an index has not reached its desired state yet. */
    private record Delay(String index, ConditionReason reason, String text) {
        String sentence() {
            return "Index " + index + " " + text + ".";
        }
    }

    private IndexStatusOf() {}

    /** Whether all indexes in the spec can be queried; empty if the spec requires none. */
    static Optional<Fact> active(Table table, TableState state) {
        List<String> wanted = wanted(table, state);
        if (wanted.isEmpty()) {
            return Optional.empty();
        }
        Optional<Fact> delayed = fact(delays(wanted, state), IndexStatusOf::notActive);
        return Optional.of(delayed.orElseGet(
                () -> Fact.isTrue(ConditionType.INDEXES_ACTIVE, ConditionReason.ACTIVE, "All indexes are active.")));
    }

    /** Reports lagging indexes; empty if there are none. Indexes that are still backfilling do not count. */
    static Optional<Fact> behind(TableState state) {
        List<String> behind = state.indexes().stream()
                .filter(index -> index.isActive() && DeliveryLag.isBehind(index.oldestSeconds()))
                .map(IndexState::name)
                .toList();
        return behind.isEmpty()
                ? Optional.empty()
                : Optional.of(Fact.isTrue(
                        ConditionType.INDEXES_BEHIND,
                        ConditionReason.INDEX_BEHIND,
                        DeliveryLag.sentence("index", behind)));
    }

    /** Reports that the table keeps indexes that the spec does not mention, with one advice per unset list. */
    static List<Advice> unlisted(Table table, TableState state) {
        return Stream.of(
                        unlisted("globalSecondaryIndexes", globalInSpec(table), state.globalSecondaryIndexes()),
                        unlisted("vectorIndexes", vectorsInSpec(table), state.vectorIndexes()))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Advice> unlisted(String field, Optional<List<String>> inSpec, List<IndexState> present) {
        String names = String.join(", ", wanted(inSpec, present));
        return inSpec.isPresent() || names.isEmpty()
                ? Optional.empty()
                : Optional.of(new Advice(
                        ConditionReason.INDEXES_UNLISTED,
                        field + ": not set, so the table keeps its existing indexes: " + names
                                + ". To delete all of them, set " + field + ": []."));
    }

    /** Unknown, for when the pool did not report the indexes; empty if the spec has no index. */
    static Optional<Fact> unknown(Table table, ConditionReason reason, String message) {
        boolean isWanted = Stream.of(globalInSpec(table), vectorsInSpec(table))
                .flatMap(Optional::stream)
                .anyMatch(names -> !names.isEmpty());
        return isWanted ? Optional.of(Fact.isUnknown(ConditionType.INDEXES_ACTIVE, reason, message)) : Optional.empty();
    }

    /** Reports that indexes are being built or deleted; empty otherwise. */
    static Optional<Fact> reconciling(Table table, TableState state) {
        List<String> wanted = wanted(table, state);
        Stream<Delay> going = state.indexes().stream()
                .filter(index -> index.isDeleting() && !wanted.contains(index.name()))
                .map(index -> new Delay(index.name(), ConditionReason.DELETING, "is being deleted"));
        return fact(Stream.concat(delays(wanted, state), going), IndexStatusOf::isReconciling);
    }

    private interface Kind {
        Fact of(ConditionReason reason, String message);
    }

    private static Fact notActive(ConditionReason reason, String message) {
        return Fact.isFalse(ConditionType.INDEXES_ACTIVE, reason, message);
    }

    private static Fact isReconciling(ConditionReason reason, String message) {
        return Fact.isTrue(ConditionType.RECONCILING, reason, message);
    }

    /** Uses the reason of the delay that ends first. */
    private static Optional<Fact> fact(Stream<Delay> delays, Kind kind) {
        List<Delay> all = delays.toList();
        String message = all.stream().map(Delay::sentence).collect(Collectors.joining(" "));
        return all.stream().map(Delay::reason).min(Comparator.naturalOrder()).map(reason -> kind.of(reason, message));
    }

    private static List<String> wanted(Table table, TableState state) {
        return Stream.concat(
                        wanted(globalInSpec(table), state.globalSecondaryIndexes()).stream(),
                        wanted(vectorsInSpec(table), state.vectorIndexes()).stream())
                .toList();
    }

    /** If the spec omits a list of indexes, the existing indexes are the desired ones. */
    private static List<String> wanted(Optional<List<String>> inSpec, List<IndexState> present) {
        return inSpec.orElseGet(() -> present.stream()
                .filter(index -> !index.isDeleting())
                .map(IndexState::name)
                .toList());
    }

    /** Empty when the spec has no such list. */
    private static Optional<List<String>> globalInSpec(Table table) {
        return Optional.ofNullable(table.getSpec().globalSecondaryIndexes)
                .map(indexes ->
                        indexes.stream().map(GlobalSecondaryIndex::indexName).toList());
    }

    private static Optional<List<String>> vectorsInSpec(Table table) {
        return Optional.ofNullable(table.getSpec().vectorIndexes)
                .map(indexes -> indexes.stream().map(VectorIndex::indexName).toList());
    }

    private static Stream<Delay> delays(List<String> wanted, TableState state) {
        return wanted.stream().flatMap(name -> delay(name, state).stream());
    }

    private static Optional<Delay> delay(String name, TableState state) {
        Optional<IndexState> found = state.indexes().stream()
                .filter(index -> index.name().equals(name))
                .findFirst();
        if (found.isEmpty()) {
            return Optional.of(new Delay(name, ConditionReason.CREATING, "does not exist yet"));
        }
        IndexState index = found.get();
        if (index.isActive()) {
            return Optional.empty();
        }
        if (index.isDeleting()) {
            return Optional.of(
                    new Delay(name, ConditionReason.DELETING, "is being deleted; it will then be recreated"));
        }
        return Optional.of(
                index.backfilling()
                        ? new Delay(
                                name,
                                ConditionReason.BACKFILLING,
                                "is being backfilled: " + percent(index) + " %" + estimate(index) + obstacle(index))
                        : new Delay(name, ConditionReason.CREATING, "is being created"));
    }

    private static String estimate(IndexState index) {
        return index.estimate() == null
                ? ""
                : ", " + IndexDescriptions.estimate(index.estimate()).describe();
    }

    private static String obstacle(IndexState index) {
        return index.waitsForMemory()
                ? ", and is waiting because the members are almost out of vector memory. Raise"
                        + " spec.vectorMemoryPercent or spec.resources of the StoragePool"
                : "";
    }

    private static int percent(IndexState index) {
        return index.backfillPercent() == null ? 0 : index.backfillPercent();
    }
}
