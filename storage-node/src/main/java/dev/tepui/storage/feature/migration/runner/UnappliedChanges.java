package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.feature.migration.source.SourceChange;
import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.table.Table;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * Handles the source's changes that arrive after the cutover, and finds those that the table lacks.
 *
 * <p>A <em>late</em> change was made before the cutover. It is applied, unless the item has been written in the table
 * since. A <em>foreign</em> write was made afterwards. It is never applied, so that cleaning up the source cannot
 * change the table. Blocking.
 */
record UnappliedChanges(MigrationContext context, Transfer transfer, Table table) {
    /** DynamoDB rounds the times of records down to seconds. */
    private static final long RECORD_TIME_PRECISION_MILLIS = 1_000;

    /** The writes of the source's clients that the table lacks. */
    record Found(List<SourceChange> late, List<SourceChange> foreign) {
        static final Found NONE = new Found(List.of(), List.of());
    }

    /** Whether the change was made before the cutover. */
    boolean isLate(SourceChange change) {
        return change.atMillis() + RECORD_TIME_PRECISION_MILLIS
                <= table.migration().cutover().atMillis();
    }

    /**
     * Applies the late changes, including expiries, and returns the writes that the table lacks. Returns empty if
     * reverse replication is too far behind to decide; then call it again with the same changes.
     *
     * @param writes those of the changes that are not expiries
     * @param mayHaveReverseWrites whether the changes can include writes of reverse replication that has been disabled
     */
    Optional<Found> among(List<SourceChange> changes, List<SourceChange> writes, boolean mayHaveReverseWrites)
            throws InterruptedException {
        Migration migration = table.migration();
        List<SourceChange> late = changes.stream().filter(this::isLate).toList();
        if (migration.acceptsLateChanges()) {
            transfer.stream().write(late);
        }
        List<SourceChange> lacking = transfer.differingFromTarget(late).stream()
                .filter(new HashSet<>(writes)::contains)
                .toList();
        List<SourceChange> later =
                writes.stream().filter(write -> !isLate(write)).toList();
        if (migration.reverseCapture() == null) {
            return Optional.of(new Found(lacking, mayHaveReverseWrites ? List.of() : later));
        }
        return new ForeignWriteDetector(
                        context.groups(), context.runner(), transfer, table.number(), migration.reverseCapture())
                .find(later)
                .map(foreign -> new Found(lacking, foreign));
    }
}
