package dev.tepui.storage.pool.request.protection;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.CatalogueView;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.index.IndexEntry;
import dev.tepui.storage.model.index.ItemVersion;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tests whether a command would add vectors to members that are low on vector memory. An index is updated
 * asynchronously and cannot reject a vector, so the item write is rejected instead. Items replicated from other regions
 * are always accepted, because all regions must have the same items. Thread-safe.
 */
public final class VectorWrites implements Predicate<Command> {
    private final BooleanSupplier noNewIndexes;
    private final BooleanSupplier anyLow;
    private final IntPredicate lowFor;
    private final IntUnaryOperator groupOf;

    /** The vector indexes by table number. Every write needs them while memory is low. */
    private final CatalogueView<Map<Integer, List<IndexSchema>>> indexes;

    /**
     * Creates the predicate.
     *
     * @param noNewIndexes whether the backfill of new indexes is paused
     * @param anyLow whether any member is low on vector memory
     * @param lowFor whether a voter of a group is low on vector memory; each voter holds all the group's vectors
     * @param catalogue supplies the tables' indexes
     * @param groupOf the group that owns a hash
     */
    public VectorWrites(
            BooleanSupplier noNewIndexes,
            BooleanSupplier anyLow,
            IntPredicate lowFor,
            Supplier<Catalogue> catalogue,
            IntUnaryOperator groupOf) {
        this.noNewIndexes = noNewIndexes;
        this.anyLow = anyLow;
        this.lowFor = lowFor;
        this.indexes = new CatalogueView<>(
                catalogue,
                current -> current.allTables().stream()
                        .filter(table -> !table.vectorSchemas().isEmpty())
                        .collect(Collectors.toMap(Table::number, Table::vectorSchemas)));
        this.groupOf = groupOf;
    }

    @Override
    public boolean test(Command command) {
        return command instanceof Command.RecordItems items
                ? noNewIndexes.getAsBoolean() && fillsAnIndex(items)
                : anyLow.getAsBoolean() && exceedsMemory(command);
    }

    private boolean fillsAnIndex(Command.RecordItems items) {
        return indexes(items.table())
                .anyMatch(index ->
                        ConsumerPropagationStep.captureOfIndex(index.number()).equals(items.capture()));
    }

    private boolean exceedsMemory(Command command) {
        return switch (command) {
            case Command.PutItem put -> indexes(put.write().key().table()).anyMatch(index -> exceedsMemory(put, index));
            case Command.UpdateItem update ->
                indexes(update.write().key().table()).anyMatch(index -> exceedsMemory(update, index));
            case Command.WriteItems(var writes) -> any(writes);
            case Command.BulkPutItems puts -> any(puts.writes());
            case Command.RepairItems repair -> any(repair.writes());
            case Command.MigrateItems migrate ->
                indexes(migrate.table()).findAny().isPresent()
                        && migrate.items().stream().anyMatch(item -> item.item() != null);
            case Command.PrepareTransaction prepare -> any(prepare.actions());
            case Command.CommitTransaction commit -> any(commit.actions());
            default -> false;
        };
    }

    private boolean any(List<Command.OfItem> writes) {
        return writes.stream().anyMatch(this::exceedsMemory);
    }

    private boolean exceedsMemory(Command.PutItem put, IndexSchema schema) {
        IndexEntry entry = IndexEntry.of(
                schema,
                KeyCodec.ofGlobalIndex(schema),
                ItemVersion.of(put.item().array()));
        return entry != null && isLowAt(entry.key().hash());
    }

    /** It is unknown here whether the vector is new or replaces another one. */
    private boolean exceedsMemory(Command.UpdateItem update, IndexSchema schema) {
        boolean setsVector = update.update().actions().stream()
                .anyMatch(action -> !action.onlyRemoves()
                        && action.path().attribute().equals(schema.vector().attribute()));
        // The value of the attribute that determines the entry's partition is unknown too.
        return setsVector
                && (schema.vector().hasHash()
                        || isLowAt(KeyCodec.ofGlobalIndex(schema)
                                .place(update.write().key().key())
                                .hash()));
    }

    private boolean isLowAt(int hash) {
        return lowFor.test(groupOf.applyAsInt(hash));
    }

    private Stream<IndexSchema> indexes(int table) {
        return indexes.get().getOrDefault(table, List.of()).stream();
    }
}
