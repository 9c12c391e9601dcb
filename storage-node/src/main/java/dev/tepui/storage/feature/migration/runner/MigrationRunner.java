package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.feature.migration.session.MigrationFencedException;
import dev.tepui.storage.feature.migration.session.MigrationSession;
import dev.tepui.storage.feature.migration.session.Migrations;
import dev.tepui.storage.feature.migration.source.SourceTable;
import dev.tepui.storage.model.migration.MigrationProgress;
import dev.tepui.storage.model.migration.MigrationSpec;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.task.TaskFailureLog;

/** Claims one migration and runs it on a virtual thread, again and again, until it is closed. Thread-safe. */
final class MigrationRunner implements AutoCloseable {
    private final MigrationContext context;
    private final Table table;
    private final TaskFailureLog failures;
    private final Workers thread;
    private volatile MigrationAttempt attempt;

    /** Starts the runner. */
    MigrationRunner(MigrationContext context, Table table) {
        this.context = context;
        this.table = table;
        this.failures = new TaskFailureLog(MigrationWork.TASK, context.runner()::nowMillis);
        this.thread = new Workers(context.runner(), this::log);
        thread.start(this::run);
    }

    /** Whether the runner can continue with a later version of the table. It notices other changes itself. */
    boolean fits(Table later) {
        MigrationSpec spec = table.migration().spec();
        return later.number() == table.number()
                && later.migration().spec().source().equals(spec.source())
                && later.migration().spec().copy().equals(spec.copy());
    }

    /** Returns the progress that it has saved last; null before the first claim. */
    MigrationProgress progress() {
        MigrationAttempt current = attempt;
        return current == null ? null : current.progress();
    }

    private void run() throws InterruptedException {
        while (true) {
            MigrationSession session =
                    thread.retry(() -> Stages.await(new Migrations(context.groups(), context.tables()).claim(table)));
            try (SourceTable source = context.sources()
                            .apply(session.table().migration().spec().source());
                    MigrationAttempt next = new MigrationAttempt(context, session, source, this::log)) {
                attempt = next;
                next.run();
            } catch (MigrationFencedException fenced) {
                log(fenced);
            }
            // Leaves time to close this runner if the migration has ended or another member leads the catalogue.
            context.runner().pause(2 * MigrationWork.PERIOD_MILLIS);
        }
    }

    private void log(RuntimeException failure) {
        failures.log("table=" + table.name(), failure);
    }

    @Override
    public void close() {
        thread.close();
    }
}
