package dev.tepui.storage.group.statemachine.catalogue;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.model.catalogue.Kept;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.encoding.StoreLayout.Entries;
import dev.tepui.storage.model.table.DeletedTables;
import dev.tepui.storage.model.table.Generation.Phase;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.Table.Status;
import java.util.List;

/**
 * Applies the catalogue commands that drain, keep and bring back what is deleted. A deletion can be undone exactly
 * while it has a {@link Kept} record, which only a table that is not DELETING can get.
 */
public record DeletionTransition(CatalogueRecords records, CatalogueTransition tables, BackupsTransition backups) {
    public Reply defer(Command.DeferTableDeletion defer, ApplyContext step) {
        Table table = records.table(step.before(), defer.name());
        if (table != null
                && table.status() == Status.ACTIVE
                && table.generation().phase() == Phase.OPENING) {
            return CatalogueTransition.beingUpdated(table);
        }
        Reply reply = tables.beginDelete(
                new Command.BeginDeleteTable(defer.name(), defer.resource()), step.before(), step.writes());
        if (!(reply instanceof Reply.TableIs) || table.status() != Status.ACTIVE) {
            return reply;
        }
        Table deleting = DeletedTables.turn(table, Status.DELETING, Phase.CURRENT);
        records.save(step.writes(), deleting);
        records.save(step.writes(), Kept.of(table, defer.term()));
        return new Reply.TableIs(deleting);
    }

    public Reply defer(Command.DeferBackupDeletion defer, ApplyContext step) {
        Reply reply = backups.remove(new Command.RemoveBackup(defer.id()), step);
        if (reply instanceof Reply.BackupIs(var backup) && backup.isCompleted()) {
            records.save(step.writes(), Kept.of(backup, defer.term()));
        }
        return reply;
    }

    public Reply undo(Command.UndoDeletion undo, ApplyContext step) {
        Kept kept = records.kept(step.before(), undo.id());
        if (kept == null || kept.isEvicted()) {
            return notKept(undo.id());
        }
        if (kept.backup() != null) {
            backups.save(kept.backup().withResource(kept.account().qualify(undo.resource())), step);
        } else {
            Table table = records.table(step.before(), kept.table());
            Reply rejection = rejectionOfUndo(kept, table, step.before());
            if (rejection != null) {
                return rejection;
            }
            bringBack(table, undo.resource(), step);
        }
        records.deleteKept(step.writes(), kept.id());
        return done(step);
    }

    private Reply rejectionOfUndo(Kept kept, Table tableOrNull, PointView before) {
        if (tableOrNull == null || tableOrNull.generation().isHidden() && tableOrNull.status() == Status.DELETING) {
            return notKept(kept.id());
        }
        if (!tableOrNull.generation().isHidden()) {
            return null;
        }
        if (records.table(before, kept.tableName()) != null) {
            return new Reply.Rejected(Kind.RESOURCE_IN_USE, "Table already exists: " + kept.tableName());
        }
        return new TenantsTransition(records).rejectionOfCreation(kept.tableName(), before)
                        instanceof Reply.Rejected rejected
                ? new Reply.Rejected(Kind.RESOURCE_IN_USE, rejected.message())
                : null;
    }

    private void bringBack(Table table, String resource, ApplyContext step) {
        Table reopening =
                DeletedTables.turn(table, Status.ACTIVE, Phase.REOPENING).withResource(resource);
        records.move(step.writes(), table, reopening);
        if (table.generation().isHidden()) {
            new TenantsTransition(records).count(reopening, 1, step.before(), step.writes());
        }
        // The table has its recovery window again, and its next deletion needs a new final backup.
        String finalBackup = records.note(step.before(), Entries.OWNERS, table.id());
        if (finalBackup != null) {
            backups.delete(records.backup(step.before(), finalBackup), step);
        }
    }

    public Reply purge(Command.Purge purge, ApplyContext step) {
        Kept kept = records.kept(step.before(), purge.id());
        if (kept == null
                || purge.cause() == Command.PurgeCause.EXPIRED
                        && purge.nowMillis() < kept.term().untilMillis()) {
            return notKept(purge.id());
        }
        Table table = kept.backup() != null || kept.isEvicted() ? null : records.table(step.before(), kept.table());
        if (table != null) {
            records.save(step.writes(), purged(table, kept, purge));
        }
        if (purge.cause() != Command.PurgeCause.EVICTED) {
            records.deleteKept(step.writes(), kept.id());
        } else if (!kept.isEvicted()) {
            records.save(step.writes(), kept.evicted(purge.nowMillis()));
        }
        return done(step);
    }

    private static Table purged(Table table, Kept kept, Command.Purge purge) {
        boolean keepsStreams = purge.cause() == Command.PurgeCause.EXPIRED || purge.cause() == Command.PurgeCause.EMPTY;
        Table deleting = (keepsStreams
                        ? DeletedTables.withStreamsEnded(table, kept.term().deletedAtMillis())
                        : DeletedTables.withoutStreams(table))
                .withStatus(Status.DELETING)
                .withSinks(List.of());
        // An eviction cannot wait for the object store.
        return purge.cause() == Command.PurgeCause.EVICTED || kept.isPastRecoveryPeriod(table, purge.nowMillis())
                ? DeletedTables.withoutRecoveryWindow(deleting)
                : deleting;
    }

    public Reply advance(Command.AdvanceDeletion advance, ApplyContext step) {
        Table table = records.table(step.before(), advance.table());
        Table after = table == null ? null : next(table, advance, step.before());
        if (after == null) {
            return notNow(advance.table());
        }
        if (after.generation().isHidden()) {
            tables.releaseName(table, step.before(), step.writes());
        }
        if (advance.action() == Command.DeletionAction.END) {
            records.delete(step.writes(), table);
        }
        records.move(step.writes(), table, after);
        return done(step);
    }

    /** The table after a step; null if it is not in the state that the step needs. */
    private Table next(Table table, Command.AdvanceDeletion advance, PointView before) {
        Phase phase = table.generation().phase();
        boolean isDeleting = table.status() == Status.DELETING;
        Kept kept = records.kept(before, table.id());
        boolean isKept = kept != null && !kept.isEvicted();
        return switch (advance.action()) {
            case DRAIN ->
                isDeleting && !table.generation().isHidden()
                        ? DeletedTables.in(table, Status.DELETING, Phase.DRAINING)
                        : null;
            case KEEP -> phase == Phase.DRAINING && isKept ? DeletedTables.in(table, Status.ACTIVE, Phase.KEPT) : null;
            case END ->
                isDeleting && !isKept && phase != Phase.ENDED
                        ? DeletedTables.streamsOf(table, advance.nowMillis())
                        : null;
            case OPEN ->
                phase == Phase.REOPENING && !isDeleting
                        ? DeletedTables.turn(table, Status.ACTIVE, Phase.CURRENT)
                        : null;
            case DISCARD ->
                phase == Phase.ENDED ? DeletedTables.withoutStreams(table).withStatus(Status.DELETING) : null;
        };
    }

    /** The rejection of a command whose table has changed; null if it has not. */
    public Reply mismatch(Command.IfConsumersAre guarded, PointView before) {
        Table table = records.table(before, guarded.table());
        return table != null && table.consumers().version() == guarded.version() ? null : notNow(guarded.table());
    }

    private Reply done(ApplyContext step) {
        records.save(step.writes(), records.counters(step.before()).next());
        return new Reply.Done();
    }

    private static Reply notNow(int table) {
        return new Reply.Rejected(Kind.RESOURCE_IN_USE, "The deletion is at another step: table number " + table);
    }

    private static Reply notKept(String id) {
        return new Reply.Rejected(Kind.NOT_FOUND, "The pool keeps no table or backup with the ID " + id);
    }
}
