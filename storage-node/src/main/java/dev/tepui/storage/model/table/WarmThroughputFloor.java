package dev.tepui.storage.model.table;

import dev.tepui.storage.model.table.TableChange.IndexChange;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import java.util.List;

/**
 * Keeps warm throughput from falling with the provisioned units, as in DynamoDB. A change that would lower it requests
 * the present value instead, so the catalogue needs no record of past capacity. Pure.
 */
public final class WarmThroughputFloor {
    private static final Throughput UNSPECIFIED = new Throughput(0, 0);

    private WarmThroughputFloor() {}

    /** Returns a declaration of an existing table with the warm throughput that it must keep. */
    public static TableDefinition keep(TableDefinition present, TableDefinition wanted) {
        Options options = wanted.options();
        List<GlobalIndex> indexes = wanted.globalIndexes() == null
                ? null
                : wanted.globalIndexes().stream()
                        .map(index -> keep(find(present, index.name()), index))
                        .toList();
        Throughput warm = floor(options.warmThroughput(), present.warmThroughput(), wanted.warmThroughput());
        return wanted.withGlobalIndexes(indexes).withOptions(options.withWarmThroughput(warm));
    }

    /** Returns a valid change with the warm throughput that the table and its updated indexes must keep. */
    public static TableChange keep(TableDefinition present, TableChange change) {
        TableDefinition after = change.applyTo(present);
        return change.toBuilder()
                .warmThroughput(
                        floor(change.capacity().warmThroughput(), present.warmThroughput(), after.warmThroughput()))
                .indexes(change.indexes().stream()
                        .map(index -> index instanceof IndexChange.Update update ? keep(present, after, update) : index)
                        .toList())
                .build();
    }

    private static IndexChange keep(TableDefinition present, TableDefinition after, IndexChange.Update update) {
        return new IndexChange.Update(
                update.name(),
                update.provisionedThroughput(),
                update.onDemandThroughput(),
                floor(
                        update.warmThroughput(),
                        find(present, update.name()).effectiveWarmThroughput(),
                        find(after, update.name()).effectiveWarmThroughput()));
    }

    /** A declaration replaces an index's request, so repeating the stored request counts as specifying none. */
    private static GlobalIndex keep(GlobalIndex presentOrNull, GlobalIndex wanted) {
        if (presentOrNull == null) {
            return wanted;
        }
        Throughput warm = wanted.warmThroughput();
        if (warm == null || warm.equals(presentOrNull.warmThroughput())) {
            Throughput floor = floor(null, presentOrNull.effectiveWarmThroughput(), wanted.effectiveWarmThroughput());
            warm = TableChange.merged(floor, warm, 0);
        }
        return wanted.withWarmThroughput(warm);
    }

    private static GlobalIndex find(TableDefinition definition, String name) {
        return definition.globalIndexes().stream()
                .filter(index -> index.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Fills in the units that a request leaves unspecified and that would fall. */
    private static Throughput floor(Throughput requestedOrNull, Throughput before, Throughput after) {
        Throughput requested = requestedOrNull == null ? UNSPECIFIED : requestedOrNull;
        Throughput kept = new Throughput(
                floor(requested.readUnits(), before.readUnits(), after.readUnits()),
                floor(requested.writeUnits(), before.writeUnits(), after.writeUnits()));
        return kept.equals(requested) ? requestedOrNull : kept;
    }

    private static long floor(long requested, long before, long after) {
        return requested == 0 && after < before ? before : requested;
    }
}
