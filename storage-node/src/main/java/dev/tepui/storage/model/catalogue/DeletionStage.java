package dev.tepui.storage.model.catalogue;

import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Generations;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableArchive;

/** What the pool must do next with a table that is being deleted. Pure. See docs/decisions/deletion.md. */
public enum DeletionStage {
    /** The table is not being deleted, or must wait for another step. */
    NONE,
    /** All groups must stop accepting writes, so that the table has a last change. */
    SEAL,
    /** Its sinks must receive that change. A kept table is hidden afterwards. */
    DRAIN,
    /** Its items must be dropped. */
    DROP;

    /**
     * The stage of a table; NONE if the catalogue has another version of it. A deletion can be undone, so the table and
     * the record that keeps it must come from the same catalogue. {@link #DROP} is final: no later catalogue brings
     * such a table back.
     */
    public static DeletionStage of(Catalogue catalogue, Table known) {
        Table table = known.status() == Table.Status.DELETING ? catalogue.withId(known.id()) : null;
        if (!known.equals(table) || isToBeArchived(table)) {
            return NONE;
        }
        if (table.generation().phase() == Generation.Phase.DRAINING) {
            if (!table.consumers().areSettled()) {
                return NONE;
            }
            return catalogue.keeps(table) || !Generations.sinks(table).isEmpty() ? DRAIN : DROP;
        }
        return !table.generation().isHidden() && needsLastChange(catalogue, table) ? SEAL : DROP;
    }

    private static boolean needsLastChange(Catalogue catalogue, Table table) {
        boolean hasReaders =
                !Generations.sinks(table).isEmpty() || !table.streams().all().isEmpty();
        return catalogue.keeps(table) || hasReaders && outlivesItems(catalogue, table);
    }

    /** Whether the changes of a table matter after its deletion. Those of a partly loaded table do not. */
    public static boolean outlivesItems(Catalogue catalogue, Table table) {
        Job job = catalogue.loadingJob(table);
        Generation.Phase phase = table.generation().phase();
        return catalogue.supports(PoolFeature.UNDOABLE_DELETIONS)
                && (job == null || job.isDone())
                && phase != Generation.Phase.STAGED
                && phase != Generation.Phase.ENDED;
    }

    /** Whether a table that is being deleted has consumers of which not all groups know yet, and must. */
    public static boolean awaitsPropagation(Table table) {
        return isToBeArchived(table)
                || table.generation().phase() == Generation.Phase.DRAINING
                        && !table.consumers().areSettled();
    }

    private static boolean isToBeArchived(Table table) {
        return table.consumers().archives().wanted().stream()
                .anyMatch(archive -> archive.status() == TableArchive.Status.STARTING);
    }
}
