package dev.tepui.storage.background.migration;

import dev.tepui.storage.background.migration.source.SourceChange;
import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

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

    /**
     * Applies the late changes, and returns the changes that the table lacks. Returns empty if reverse replication is
     * too far behind to decide; then call it again with the same changes.
     *
     * @param mayHaveReverseWrites whether the changes can include writes of reverse replication that has been disabled
     */
    Optional<List<SourceChange>> among(List<SourceChange> changes, boolean mayHaveReverseWrites)
            throws InterruptedException {
        Migration migration = table.migration();
        long cutoverMillis = migration.cutover().atMillis();
        Map<Boolean, List<SourceChange>> byLateness = changes.stream()
                .collect(Collectors.partitioningBy(
                        change -> change.atMillis() + RECORD_TIME_PRECISION_MILLIS <= cutoverMillis));
        List<SourceChange> late = byLateness.get(true);
        if (migration.acceptsLateChanges()) {
            transfer.stream().write(late);
        }
        List<SourceChange> lacking = new ArrayList<>(transfer.differingFromTarget(late));
        if (migration.reverseCapture() == null) {
            lacking.addAll(mayHaveReverseWrites ? List.of() : byLateness.get(false));
            return Optional.of(lacking);
        }
        return new ForeignWriteDetector(
                        context.groups(), context.runner(), transfer, table.number(), migration.reverseCapture())
                .find(byLateness.get(false))
                .map(foreign -> {
                    lacking.addAll(foreign);
                    return lacking;
                });
    }
}
