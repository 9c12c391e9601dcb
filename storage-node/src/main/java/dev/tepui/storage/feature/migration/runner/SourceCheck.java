package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.feature.migration.source.SourceExport;
import dev.tepui.storage.feature.migration.source.SourceTable;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import java.util.List;
import java.util.stream.Collectors;

/** Checks that a source table can be migrated to a target. Pure. */
final class SourceCheck {
    private SourceCheck() {}

    /**
     * Throws {@link MigrationException} if the source is unsuitable.
     *
     * @param knownId the ID that the source had before; null if it is unknown
     */
    static void check(Table target, SourceTable.Description source, String knownId) {
        if (target.id().equals(source.tableId())) {
            throw new MigrationException(
                    "SourceIsTarget",
                    "The source is this table itself. Set spec.migration.source.endpoint to the other pool.");
        }
        if (knownId != null && source.tableId() != null && !knownId.equals(source.tableId())) {
            throw new MigrationException(
                    "SourceReplaced",
                    "The source is not the table with which the migration began: its TableId has changed. This table is"
                            + " left as it is. If it has been cut over, keep spec.migration.primary at Target, or"
                            + " set it back. Otherwise, delete this table and migrate again.");
        }
        TableDefinition definition = target.definition();
        List<SourceTable.KeyAttribute> key = definition.keySchema().stream()
                .map(element -> new SourceTable.KeyAttribute(
                        element.attribute(),
                        definition.typeOf(element.attribute()).name()))
                .toList();
        if (!key.equals(source.keySchema())) {
            throw new MigrationException(
                    "KeySchemaMismatch",
                    "The source's key is " + describe(source.keySchema()) + ", but this table's key is " + describe(key)
                            + ". Delete this table, and create it with the source's key schema.");
        }
    }

    /** Throws {@link MigrationException} if the export is known to be from another table. */
    static void check(SourceExport export, String sourceId) {
        if (sourceId != null && export.tableId() != null && !sourceId.equals(export.tableId())) {
            throw new MigrationException(
                    Problems.EXPORT_UNUSABLE,
                    "The export is from " + export.tableArn() + ", whose TableId is not that of the source. Export the"
                            + " source, or remove spec.migration.copy.export.");
        }
    }

    private static String describe(List<SourceTable.KeyAttribute> key) {
        return key.stream()
                .map(attribute -> attribute.name() + " (" + attribute.type() + ")")
                .collect(Collectors.joining(" and "));
    }
}
