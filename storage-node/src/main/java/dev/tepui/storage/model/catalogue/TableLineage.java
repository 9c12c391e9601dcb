package dev.tepui.storage.model.catalogue;

import dev.tepui.storage.model.table.Table;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A table name, and the tables whose backups hold its data.
 *
 * @param tableIds the table itself, then the tables of earlier pools from which it was recovered. Empty if no backup
 *     may be chosen automatically, as when two pools had different tables of that name
 * @param regions the other regions of a global table
 */
public record TableLineage(String name, List<String> tableIds, List<String> regions) {
    /** The lineage of a table that was not recovered from another one. */
    public static TableLineage of(Table table) {
        return new TableLineage(
                table.name(), List.of(table.id()), table.definition().replicas());
    }

    /** The newest available backup of the youngest table that has one. */
    public Optional<Backup> recoveryPoint(Catalogue catalogue) {
        return tableIds.stream()
                .flatMap(id -> catalogue.backups().values().stream()
                        .filter(backup ->
                                backup.isCompleted() && backup.table().id().equals(id))
                        .max(Comparator.comparingLong(Backup::atMillis))
                        .stream())
                .findFirst();
    }
}
