package dev.tepui.storage.model.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * The global secondary indexes and vector indexes of a table, including those being deleted. Immutable. Pure.
 *
 * @param all the indexes, with unique names; vector indexes come last, as in the stored form
 */
public record GlobalIndexes(List<TableIndex> all) {
    /** No indexes. */
    public static final GlobalIndexes NONE = new GlobalIndexes(List.of());

    /** Accepts the indexes in any order. */
    public GlobalIndexes {
        all = all.stream()
                .sorted(Comparator.comparing(index -> index.definition() instanceof VectorIndex))
                .toList();
    }

    /** Returns the index with the given name, or null. */
    public TableIndex find(String name) {
        return all.stream()
                .filter(index -> index.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Whether all groups know the desired indexes. */
    public boolean areSettled() {
        return all.stream().allMatch(TableIndex::isSettled);
    }

    /** Whether all indexes are active. */
    public boolean areActive() {
        return all.stream().allMatch(TableIndex::isActive);
    }

    /** Whether exactly these indexes are already desired, ignoring throughput. */
    boolean matchDesired(List<? extends IndexDefinition> wanted) {
        List<String> present = all.stream()
                .filter(TableIndex::isWanted)
                .map(TableIndex::name)
                .sorted()
                .toList();
        return present.equals(
                wanted.stream().map(IndexDefinition::name).sorted().toList());
    }

    /**
     * Returns the indexes for a desired list: other indexes start deleting, and new ones are numbered in order from
     * {@code nextNumber}. The list must not contain an index that is being deleted.
     */
    GlobalIndexes withDesired(List<? extends IndexDefinition> wanted, int nextNumber) {
        List<TableIndex> after = new ArrayList<>();
        for (TableIndex index : all) {
            IndexDefinition definition = find(wanted, index.name());
            if (definition != null) {
                // A vector index never changes, although a definition may list its parts in another order.
                after.add(definition instanceof VectorIndex ? index : index.with(definition));
            } else {
                after.add(index.isWanted() ? index.with(TableIndex.Status.DELETING) : index);
            }
        }
        int number = nextNumber;
        for (IndexDefinition definition : wanted) {
            if (find(definition.name()) == null) {
                after.add(new TableIndex(definition, number, TableIndex.Status.CREATING));
                number++;
            }
        }
        return new GlobalIndexes(List.copyOf(after));
    }

    /** Returns how many table numbers {@link #withDesired} allocates. */
    int numbersTakenBy(List<? extends IndexDefinition> wanted) {
        return (int) wanted.stream().filter(index -> find(index.name()) == null).count();
    }

    private static IndexDefinition find(List<? extends IndexDefinition> wanted, String name) {
        return wanted.stream()
                .filter(index -> index.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Returns the indexes after all groups have been informed of the desired ones. */
    GlobalIndexes settled() {
        return new GlobalIndexes(all.stream().map(TableIndex::settled).toList());
    }

    /** Whether a new index could be loaded in sorted runs. */
    public boolean haveLoadable() {
        return all.stream().anyMatch(TableIndex::isLoadable);
    }

    GlobalIndexes loading() {
        return new GlobalIndexes(all.stream()
                .map(index -> index.isLoadable() ? index.with(TableIndex.Status.LOADING) : index)
                .toList());
    }

    GlobalIndexes loaded(int number) {
        return new GlobalIndexes(all.stream()
                .map(index -> index.number() == number && index.isLoading()
                        ? index.with(TableIndex.Status.BACKFILLING)
                        : index)
                .toList());
    }

    /** Returns the indexes after one has been fully backfilled or fully dropped. */
    GlobalIndexes finished(int number) {
        return new GlobalIndexes(all.stream()
                .map(index -> index.number() == number ? finished(index) : index)
                .filter(Objects::nonNull)
                .toList());
    }

    private static TableIndex finished(TableIndex index) {
        return switch (index.status()) {
            case BACKFILLING -> index.with(TableIndex.Status.ACTIVE);
            case DROPPING -> null;
            case CREATING, LOADING, ACTIVE, DELETING -> index;
        };
    }
}
