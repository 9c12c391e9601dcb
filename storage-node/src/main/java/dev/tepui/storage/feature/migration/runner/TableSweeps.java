package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.feature.migration.source.SourceExport;
import dev.tepui.storage.model.migration.MigrationProgress.Problem;
import dev.tepui.storage.model.migration.MigrationSpec;
import java.util.Objects;
import java.util.function.Consumer;

/** Starts and stops a migration's copy or verification, of which at most one runs. Not thread-safe. */
final class TableSweeps implements AutoCloseable {
    private static final int DEFAULT_SEGMENTS = 8;

    private final MigrationContext context;
    private final Transfer transfer;
    private final ProgressRecorder recorder;
    private final Consumer<RuntimeException> log;
    private Workers workers;
    private InitialCopy copy;
    private VerificationRun verification;

    TableSweeps(
            MigrationContext context, Transfer transfer, ProgressRecorder recorder, Consumer<RuntimeException> log) {
        this.context = context;
        this.transfer = transfer;
        this.recorder = recorder;
        this.log = log;
    }

    /** Starts or resumes the copy unless it runs. It starts from scratch if the user has changed the export. */
    void copy(MigrationSpec.Copy settings) {
        if (copy != null) {
            return;
        }
        MigrationSpec.Export export = settings.export();
        SourceExport files = export == null ? null : context.exports().apply(export);
        if (files != null) {
            SourceCheck.check(files, recorder.state().sourceId());
            recorder.recordEstimate(files.itemCount());
        }
        String location = export == null ? null : export.bucket() + "/" + export.manifestKey();
        RunnerState.Copy from = recorder.state().copy();
        if (from == null || !Objects.equals(from.export(), location)) {
            from = RunnerState.Copy.start(location, segments(settings));
        }
        copy = new InitialCopy(transfer, replaceWorkers(), from);
        if (files == null) {
            copy.startScan();
        } else {
            copy.startLoad(files);
        }
    }

    /** Starts or resumes a verification unless it runs. A new token requests one that starts after the request. */
    void verify(MigrationSpec spec) {
        RunnerState.Verification from = recorder.state().verification();
        if (from == null || spec.verification() != null && !spec.verification().equals(from.token())) {
            from = RunnerState.Verification.start(spec.verification(), segments(spec.copy()));
        } else if (verification != null) {
            return;
        }
        verification = new VerificationRun(transfer, replaceWorkers(), from);
        verification.start();
        recorder.update(state -> state.withVerification(verification.progress()));
    }

    private static int segments(MigrationSpec.Copy settings) {
        return settings.segments() == 0 ? DEFAULT_SEGMENTS : settings.segments();
    }

    private Workers replaceWorkers() {
        close();
        workers = new Workers(context.runner(), log);
        return workers;
    }

    /** Records the progress of the workers. */
    void collect() {
        if (copy != null) {
            recorder.update(state -> state.withCopy(copy.progress()));
        } else if (verification != null) {
            RunnerState.Verification progress = verification.progress();
            recorder.update(state -> state.withVerification(progress));
            if (progress.target().done()) {
                recorder.recordVerified(progress, context.nowMillis());
                close();
            }
        }
    }

    /** Returns why the workers do not advance, or null. */
    Problem problem() {
        return workers == null ? null : workers.problem();
    }

    /** Stops the workers. Their recorded progress is kept. */
    @Override
    public void close() {
        if (workers != null) {
            workers.close();
        }
        workers = null;
        copy = null;
        verification = null;
    }
}
