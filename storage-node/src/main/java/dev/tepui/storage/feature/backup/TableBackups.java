package dev.tepui.storage.feature.backup;

import dev.tepui.admin.TableState;
import dev.tepui.storage.admin.TableStates;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.table.ContinuousBackups;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.RestorableTimes;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Builds the state of a table's point-in-time recovery for the admin API. */
public final class TableBackups {
    private TableBackups() {}

    /** {@code obstacle} supplies the reason why no backup is possible now, or null. */
    public static TableStates.Section section(Groups groups, Supplier<String> obstacle) {
        return (states, table, catalogue, now) -> of(groups, table, now.orElse(0), obstacle.get())
                .thenAccept(backups -> states.continuousBackups = backups);
    }

    /**
     * Queries the groups. If one does not respond, the times are unknown. Never blocks and never fails.
     *
     * @param obstacle the reason why no backup is possible now, or null
     */
    static CompletionStage<TableState.ContinuousBackups> of(
            Groups groups, Table table, long nowMillis, String obstacle) {
        ContinuousBackups settings = table.continuousBackups();
        if (settings.archive() == null) {
            return CompletableFuture.completedFuture(describe(settings, RestorableTimes.NONE, null));
        }
        CompletionStage<String> failure = obstacle == null
                ? ArchiveFailure.of(groups, table.number(), settings.archive())
                : CompletableFuture.completedFuture(obstacle);
        return RestorableTimes.of(groups, table, nowMillis)
                .exceptionally(silent -> RestorableTimes.NONE)
                .thenCombine(
                        failure,
                        (times, reason) -> describe(settings, times, reason == null ? openGap(times) : reason));
    }

    private static TableState.ContinuousBackups describe(
            ContinuousBackups settings, RestorableTimes times, String failure) {
        return new TableState.ContinuousBackups(
                settings.enabled(),
                settings.enabled() ? settings.periodDays() : null,
                times.areKnown() ? times.earliestMillis() / 1e3 : null,
                times.areKnown() ? times.latestMillis() / 1e3 : null,
                failure,
                times.closedGaps().isEmpty()
                        ? null
                        : times.closedGaps().stream()
                                .map(gap -> new TableState.RecoveryGap(gap.fromMillis() / 1e3, gap.untilMillis() / 1e3))
                                .toList());
    }

    private static String openGap(RestorableTimes times) {
        ArchiveGap gap = times.lastMillis() < 0 ? null : times.gapBetween(times.lastMillis(), Long.MAX_VALUE - 1);
        return gap == null ? null : times.describe(gap);
    }
}
