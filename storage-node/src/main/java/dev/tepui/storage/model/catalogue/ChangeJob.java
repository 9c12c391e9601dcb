package dev.tepui.storage.model.catalogue;

import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.Table;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads a table's archived changes in a period, and may undo them. It has one part for each group. From pool version
 * 16.
 *
 * @param toMillis the exclusive end of the period; both ends are whole seconds
 * @param request the API request as canonical JSON
 * @param caller the client whose permissions an undo needs while it runs, as {@code access.StoredCallers} encodes it
 * @param number orders the undos of a pool; 0 until the catalogue has admitted the job
 * @param progress by part, for those that have reported any
 */
@RecordBuilder
public record ChangeJob(
        Kind kind,
        String tableName,
        Archive archive,
        long fromMillis,
        long toMillis,
        String request,
        Bytes caller,
        long number,
        SortedMap<Integer, Progress> progress)
        implements Job.Work, ChangeJobBuilder.With {

    /** What the job does. */
    public enum Kind {
        /** Counts the changes over time. */
        SUMMARY,
        /** Lists the versions of one item. */
        VERSIONS,
        /** Counts what an undo would write. */
        DRY_RUN,
        /** Returns the changed items to their state before the period. */
        UNDO
    }

    /**
     * How far a part is.
     *
     * @param awaitedMillis the recovery point that the archive must reach for it
     * @param percent the share of its group's hashes that it has passed
     * @param items the changed items that it has processed
     */
    public record Progress(long awaitedMillis, int percent, long items) {}

    /** Returns the jobs of this kind of work, oldest first. */
    public static Stream<Job> in(Catalogue catalogue) {
        return catalogue.jobs().values().stream().filter(job -> job.work() instanceof ChangeJob);
    }

    /** Whether a job is an undo, and not a dry run or another kind of work. */
    public static boolean isUndo(Job job) {
        return job.work() instanceof ChangeJob changes && changes.kind == Kind.UNDO;
    }

    @Override
    public Duration retention() {
        return kind == Kind.UNDO ? Duration.ofDays(7) : Duration.ofHours(1);
    }

    /** The latest recovery point that a part needs. */
    public long awaitedMillis() {
        return progress.values().stream().mapToLong(Progress::awaitedMillis).reduce(toMillis, Math::max);
    }

    /** Returns the job's table, or null if it has been deleted or replaced, or no longer has this archive. */
    public Table tableIn(Catalogue catalogue) {
        Table table = catalogue.get(tableName);
        boolean isSame = table != null
                && table.id().equals(archive.table())
                && table.status() == Table.Status.ACTIVE
                && archive.name().equals(table.continuousBackups().archive());
        return isSame ? table : null;
    }

    /** Returns a copy with the progress of a part. */
    public ChangeJob with(int part, Progress reached) {
        SortedMap<Integer, Progress> all = new TreeMap<>(progress);
        all.put(part, reached);
        return withProgress(Collections.unmodifiableSortedMap(all));
    }
}
