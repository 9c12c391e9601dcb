package dev.tepui.storage.node.admin;

import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.MigrationProgress;
import dev.tepui.storage.model.migration.MigrationProgress.Copied;
import dev.tepui.storage.model.migration.MigrationProgress.Problem;
import dev.tepui.storage.model.migration.MigrationProgress.Verification;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.migration.Migrations;
import dev.tepui.storage.pool.placement.Groups;
import dev.tepui.storage.wire.json.JsonOutput;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The status of a table's live migration in the admin API. Lags are computed when they are read, so they grow while no
 * runner reports.
 *
 * @param poolMillis the pool's time; without it, no lag is reported
 */
record MigrationState(Migration migration, MigrationProgress progress, OptionalLong poolMillis) {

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

    /** Completes with null if the table has no migration. The stage never fails. */
    static CompletionStage<MigrationState> of(Groups groups, Table table, OptionalLong poolMillis) {
        return table.migration() == null
                ? CompletableFuture.completedFuture(null)
                : Migrations.progress(groups, table)
                        .exceptionally(failure -> UNAVAILABLE)
                        .thenApply(progress -> new MigrationState(table.migration(), progress, poolMillis));
    }

    /** Writes the member {@code migration}. */
    void write(JsonOutput out) {
        MigrationJson.write(out.name("migration").beginObject().name("definition"), migration.spec());
        if (migration.withdrawn() || migration.stage() == Migration.Stage.ENDING) {
            out.member("removed", true);
        }
        MigrationProgress.Phase phase = migration.phase(progress);
        boolean isCurrent = migration.isRunnable() && phase == progress.phase();
        out.member("phase", phase.shown())
                .member("writable", !migration.isWriteProtected() && phase == MigrationProgress.Phase.CUT_OVER)
                .member("message", isCurrent ? progress.message() : null)
                .member("itemsCopied", progress.copied().items())
                .member("itemsTotal", progress.copied().itemsTotal())
                .member("segmentsDone", progress.copied().segmentsDone())
                .member("segments", progress.copied().segments())
                .member("changesApplied", progress.changesApplied());
        if (migration.stage() == Migration.Stage.INBOUND) {
            writeLag(out, "lagSeconds", progress.caughtUpMillis());
        }
        if (migration.reverseCapture() != null) {
            // The source has every change from before the cutover.
            writeLag(
                    out,
                    "reverseLagSeconds",
                    Math.max(
                            progress.reverseCaughtUpMillis(),
                            migration.cutover().atMillis()));
        }
        writeTime(out, "lastSourceWriteTime", progress.lastSourceWriteMillis());
        out.member("sourceStillWritten", progress.sourceStillWritten());
        if (migration.stage() != Migration.Stage.INBOUND) {
            writeTime(out, "cutoverTime", migration.cutover().atMillis());
        }
        writeVerification(out, progress.lastVerification());
        Problem problem = migration.problem(progress);
        if (problem != null) {
            out.name("problem")
                    .beginObject()
                    .member("reason", problem.reason())
                    .member("message", problem.message())
                    .endObject();
        }
        out.endObject();
    }

    private void writeLag(JsonOutput out, String name, long caughtUpMillis) {
        if (caughtUpMillis > 0 && poolMillis.isPresent()) {
            out.member(name, Math.max(0, poolMillis.getAsLong() - caughtUpMillis) / 1_000);
        }
    }

    private static void writeTime(JsonOutput out, String name, long millis) {
        if (millis > 0) {
            out.member(name, millis / 1_000);
        }
    }

    private static void writeVerification(JsonOutput out, Verification verificationOrNull) {
        if (verificationOrNull != null) {
            out.name("lastVerification")
                    .beginObject()
                    .member("token", verificationOrNull.token())
                    .member("completionTime", verificationOrNull.completedMillis() / 1_000)
                    .member("itemsCompared", verificationOrNull.itemsCompared())
                    .member("differences", verificationOrNull.differences())
                    .member("repaired", verificationOrNull.repaired())
                    .endObject();
        }
    }
}
