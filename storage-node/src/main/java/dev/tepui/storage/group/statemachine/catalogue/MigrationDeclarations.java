package dev.tepui.storage.group.statemachine.catalogue;

import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.Migration.Stage;
import dev.tepui.storage.model.migration.MigrationChange;
import dev.tepui.storage.model.migration.MigrationSpec;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;

/** Decides what a declaration does to a table's live migration. A null change leaves it as it is. Pure. */
final class MigrationDeclarations {

    private static final Reply GLOBAL = new Reply.Rejected(
            Kind.VALIDATION,
            "A table cannot have a live migration and replicas in other regions at the same time. Add replicas after"
                    + " the cutover, once spec.migration has been removed.");

    private MigrationDeclarations() {}

    /** Whether the change begins a migration, which takes one table number. {@code tableOrNull} is null if new. */
    static boolean begins(Table tableOrNull, MigrationChange change) {
        return change != null && change.spec() != null && (tableOrNull == null || tableOrNull.migration() == null);
    }

    /** Returns why a new table cannot be created with the change, or null if it can. */
    static Reply rejection(TableDefinition wanted, MigrationChange change) {
        return begins(null, change) && !wanted.replicas().isEmpty() ? GLOBAL : null;
    }

    /**
     * Returns why an existing table cannot get the definition and the change, or null if it can.
     *
     * @param isRestoring whether a restore in place has staged a successor
     */
    static Reply rejection(Table table, TableDefinition wanted, MigrationChange change, boolean isRestoring) {
        Migration present = table.migration();
        if (begins(table, change)) {
            if (!wanted.replicas().isEmpty() || table.consumers().replicas().versioning() != null) {
                return GLOBAL;
            }
            boolean isIdle =
                    table.status() == Table.Status.ACTIVE && table.generation().phase() == Generation.Phase.CURRENT;
            return isIdle && !isRestoring
                    ? null
                    : inUse("A migration cannot begin while the table is being created or restored: ", table);
        }
        if (present == null) {
            return null;
        }
        if (change != null && change.spec() != null) {
            if (present.stage() == Stage.ENDING) {
                return inUse("The table's previous migration is still ending: ", table);
            }
            String problem = present.rejection(change.spec());
            if (problem != null) {
                return new Reply.Rejected(Kind.VALIDATION, problem);
            }
        }
        return wanted.replicas().isEmpty() || changed(present, change).stage() == Stage.ENDING ? null : GLOBAL;
    }

    /**
     * Returns the migration of a new table, or null. A restored table whose primary is the target may have been cut
     * over and be newer than the source, or may be incomplete.
     */
    static Migration ofNewTable(MigrationChange change, boolean isRestored, int nextNumber) {
        if (!begins(null, change)) {
            return null;
        }
        boolean isAmbiguous = isRestored && change.spec().primary() == MigrationSpec.Primary.TARGET;
        return Migration.of(change.spec(), isAmbiguous ? Stage.HALTED : Stage.INBOUND, nextNumber, 0);
    }

    /** Returns an existing table after an accepted change. */
    static Table applyTo(Table table, MigrationChange change, int nextNumber) {
        if (begins(table, change)) {
            return table.withMigration(Migration.of(
                    change.spec(), Stage.CHECKING, nextNumber, table.consumers().version()));
        }
        return table.migration() == null || change == null
                ? table
                : table.withMigration(changed(table.migration(), change));
    }

    private static Migration changed(Migration present, MigrationChange change) {
        if (change == null) {
            return present;
        }
        if (change.isDeferred()) {
            return present.removedAfterLateChanges();
        }
        return change.spec() == null ? present.removed() : present.declared(change.spec());
    }

    private static Reply inUse(String message, Table table) {
        return new Reply.Rejected(Kind.RESOURCE_IN_USE, message + table.name());
    }
}
