package dev.tepui.storage.model.table;

import dev.tepui.storage.model.pool.RecoveryEpoch;
import java.util.ArrayList;
import java.util.List;

/** What a forced recovery changes in the catalogue's record of a table. Pure. */
public final class RecoveredTable {
    private RecoveredTable() {}

    /**
     * The table with settings that every group must receive again, under versions above any that a group may know. Its
     * global and vector indexes are backfilled from scratch. A sealed generation keeps its indexes and its TTL, because
     * it cannot be read. A staged one is discarded, because it may lack restored items.
     *
     * @param nextNumber the first of {@link #numbersTaken} unused table numbers
     */
    public static Table of(Table table, long epoch, int nextNumber) {
        long version = RecoveryEpoch.start(epoch);
        boolean isSealed = table.generation().isSuperseded();
        boolean isStaged = table.generation().phase() == Generation.Phase.STAGED;
        Consumers before = table.consumers();
        Consumers consumers = new Consumers(
                version,
                before.streams(),
                isSealed ? before.indexes() : renumbered(before.indexes(), nextNumber),
                before.sinks(),
                before.archives(),
                before.replicas().settled(false),
                before.migration() == null ? null : before.migration().recovered(version));
        TimeToLive expiry = table.timeToLive();
        TimeToLive.Status status = expiry.desiredAttribute() == null ? expiry.status() : TimeToLive.Status.ENABLING;
        return table.withStatus(isStaged ? Table.Status.DELETING : table.status())
                .withConsumers(consumers)
                .withTimeToLive(isSealed ? expiry : new TimeToLive(version, status, expiry.attribute()));
    }

    /** How many table numbers {@link #of} takes. */
    public static int numbersTaken(Table table) {
        return table.consumers().indexes().all().size();
    }

    /** A table that a group has dropped already. Its deletion must not wait for an archive that cannot advance. */
    public static Table deleted(Table table) {
        return table.with(ContinuousBackups.NONE, TableArchives.NONE).withStatus(Table.Status.DELETING);
    }

    private static GlobalIndexes renumbered(GlobalIndexes indexes, int nextNumber) {
        List<TableIndex> all = new ArrayList<>();
        for (TableIndex index : indexes.all()) {
            int number = nextNumber + all.size();
            all.add(index.isWanted() ? new TableIndex(index.definition(), number, TableIndex.Status.CREATING) : index);
        }
        return new GlobalIndexes(all);
    }
}
