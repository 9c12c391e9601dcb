package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All recovery points of a table name: those of the table that has the name now, and those that SYSTEM backups retain
 * of deleted tables and of the tables of lost pools. A point in time selects the incarnation that existed then.
 *
 * @param incarnations newest first; only those with point-in-time recovery
 */
public record RecoveryHistory(String name, List<Incarnation> incarnations) {
    /**
     * One table that has had the name.
     *
     * @param backup the backup that retains the recovery points; null for the current table
     */
    public record Incarnation(Table table, RestorableTimes times, Backup backup) {}

    /** Reads the history of a name. Never blocks; fails as {@link RestorableTimes#latest} does. */
    public static CompletionStage<RecoveryHistory> of(Groups groups, Catalogue catalogue, String name, long nowMillis) {
        List<Incarnation> ended = catalogue.backups().values().stream()
                .filter(backup -> backup.type() == Backup.Type.SYSTEM
                        && backup.table().name().equals(name)
                        && !backup.hasExpired(nowMillis))
                .sorted(Comparator.comparingLong(Backup::atMillis).reversed())
                .map(backup -> new Incarnation(backup.table(), RestorableTimes.of(backup), backup))
                .toList();
        Table current = catalogue.get(name);
        if (current == null || !current.continuousBackups().enabled()) {
            return CompletableFuture.completedFuture(new RecoveryHistory(name, ended));
        }
        return RestorableTimes.latest(groups, current, nowMillis)
                .thenApply(times -> new RecoveryHistory(
                        name,
                        Stream.concat(Stream.of(new Incarnation(current, times, null)), ended.stream())
                                .toList()));
    }

    /** The newest incarnation that can be restored to that whole second. */
    public Optional<Incarnation> at(long millis) {
        return incarnations.stream().filter(one -> one.times().include(millis)).findFirst();
    }

    /** The newest incarnation that no longer exists. */
    public Optional<Incarnation> lastEnded() {
        return incarnations.stream().filter(one -> one.backup() != null).findFirst();
    }

    /** Whether a time is after the recovery window of a table that is still being archived. */
    boolean isTooRecent(long millis) {
        Incarnation newest = incarnations.getFirst();
        return newest.backup() == null
                && newest.times().areKnown()
                && millis > newest.times().lastMillis();
    }

    /** Explains to a user why no incarnation can be restored to that second, and lists the recovery windows. */
    public String describeMissing(long millis) {
        for (Incarnation incarnation : incarnations) {
            RestorableTimes times = incarnation.times();
            ArchiveGap gap = times.gapBetween(millis, millis);
            if (gap != null && times.firstMillis() <= millis && millis <= times.lastMillis()) {
                return "Table '" + name + "': " + times.describe(gap);
            }
        }
        String windows = incarnations.reversed().stream()
                .map(Incarnation::times)
                .filter(RestorableTimes::areKnown)
                .map(times -> "from " + Instant.ofEpochMilli(times.earliestMillis()) + " to "
                        + Instant.ofEpochMilli(times.latestMillis()))
                .collect(Collectors.joining(" and "));
        return windows.isEmpty() ? describeEmpty() : "Table '" + name + "' has recovery points " + windows;
    }

    /** Explains to a user that the table has no recovery point yet. */
    String describeEmpty() {
        return "Table '" + name + "' has no recovery point yet. Please retry later";
    }
}
