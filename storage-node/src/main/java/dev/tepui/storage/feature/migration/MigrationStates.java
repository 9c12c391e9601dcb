package dev.tepui.storage.feature.migration;

import dev.tepui.admin.MigrationState;
import dev.tepui.storage.admin.AdminJson;
import dev.tepui.storage.admin.MigrationJson;
import dev.tepui.storage.admin.TableStates;
import dev.tepui.storage.feature.migration.session.Migrations;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.MigrationProgress;
import dev.tepui.storage.model.migration.MigrationProgress.Copied;
import dev.tepui.storage.model.migration.MigrationProgress.Problem;
import dev.tepui.storage.model.migration.MigrationProgress.Verification;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Builds the state of a table's live migration for the admin API. Lags are computed when they are read, so they grow
 * while no runner reports.
 *
 * @param poolMillis the pool's time; without it, no lag is reported
 */
public record MigrationStates(Migration migration, MigrationProgress progress, OptionalLong poolMillis) {

    private static final MigrationProgress UNAVAILABLE = new MigrationProgress(
            MigrationProgress.Phase.STARTING,
            null,
            Copied.NONE,
            0,
            0,
            0,
            0,
            false,
            null,
            new Problem("ProgressUnavailable", "This member cannot read the migration's progress from the catalogue."));

    public static TableStates.Section section(Groups groups) {
        return (states, table, catalogue, now) ->
                of(groups, table, now, catalogue.tenants()).thenAccept(migration -> states.migration = migration);
    }

    /** Completes with null if the table has no migration. The stage never fails. */
    static CompletionStage<MigrationState> of(Groups groups, Table table, OptionalLong poolMillis, Tenants tenants) {
        return table.migration() == null
                ? CompletableFuture.completedFuture(null)
                : Migrations.progress(groups, table)
                        .exceptionally(failure -> UNAVAILABLE)
                        .thenApply(progress -> new MigrationStates(table.migration(), progress, poolMillis)
                                .describe(tenants.obstacleToMigration(table)));
    }

    private MigrationState describe(String denialOrNull) {
        MigrationProgress.Phase phase = migration.phase(progress);
        boolean isInbound = migration.stage() == Migration.Stage.INBOUND;
        Problem problem =
                denialOrNull == null ? migration.problem(progress) : new Problem("AccessDenied", denialOrNull + ".");
        return new MigrationState(
                AdminJson.tree(out -> MigrationJson.write(out, migration.spec())),
                migration.withdrawn() || migration.stage() == Migration.Stage.ENDING,
                migration.awaitsLateChanges(),
                phase.shown(),
                !migration.isWriteProtected() && phase == MigrationProgress.Phase.CUT_OVER,
                migration.isRunnable() && phase == progress.phase() ? progress.message() : null,
                progress.copied().items(),
                progress.copied().itemsTotal(),
                progress.copied().segmentsDone(),
                progress.copied().segments(),
                progress.changesApplied(),
                isInbound ? lag(progress.caughtUpMillis()) : null,
                migration.reverseCapture() == null ? null : reverseLag(),
                seconds(progress.lastSourceWriteMillis()),
                progress.sourceStillWritten(),
                isInbound ? null : seconds(migration.cutover().atMillis()),
                describe(progress.lastVerification()),
                problem == null ? null : new MigrationState.Problem(problem.reason(), problem.message()));
    }

    /** The source has every change from before the cutover. */
    private Long reverseLag() {
        return lag(
                Math.max(progress.reverseCaughtUpMillis(), migration.cutover().atMillis()));
    }

    private Long lag(long caughtUpMillis) {
        return caughtUpMillis > 0 && poolMillis.isPresent()
                ? Math.max(0, poolMillis.getAsLong() - caughtUpMillis) / 1_000
                : null;
    }

    private static Long seconds(long millis) {
        return millis > 0 ? millis / 1_000 : null;
    }

    private static MigrationState.Verification describe(Verification last) {
        return last == null
                ? null
                : new MigrationState.Verification(
                        last.token(),
                        last.completedMillis() / 1_000,
                        last.itemsCompared(),
                        last.differences(),
                        last.repaired());
    }
}
