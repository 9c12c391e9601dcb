package dev.tepui.storage.pool.integrity.repair;

import dev.tepui.storage.group.scrub.VerifiableFiles;
import dev.tepui.storage.group.store.DamageReports;
import dev.tepui.storage.pool.integrity.damage.HintFile;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.admission.VerificationPace;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.task.Machine;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.Worker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads all files of the member in the order of their names, within the background budget. A pass begins twice per
 * interval and is spread over a quarter of it, so that a delayed pass is still in time. Thread-safe and non-blocking.
 */
public final class Scrubber implements Worker {

    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final long PERIOD_MILLIS = 10_000;

    /** A member that has just been created or upgraded has other work. */
    private static final long FIRST_PASS_MILLIS = Duration.ofMinutes(10).toMillis();

    /** Small volumes are not worth spreading. */
    private static final long BYTES_PER_MILLI_MIN = 1_000;

    /**
     * The progress, which survives restarts.
     *
     * @param sinceMillis when this member first ran a scrubber
     * @param verifiedAtMillis the start of the last complete pass; 0 if there has been none
     * @param startedAtMillis the start of the current pass; 0 between passes
     * @param isRequested whether the current pass is not spread
     * @param lastFile the last file that the current pass has checked
     */
    public record Progress(
            long sinceMillis,
            long verifiedAtMillis,
            long startedAtMillis,
            boolean isRequested,
            String lastFile,
            long bytesDone,
            long bytesTotal) {

        Progress begun(long nowMillis, boolean requested) {
            return new Progress(sinceMillis, verifiedAtMillis, nowMillis, requested, "", 0, 0);
        }

        Progress at(String file, long done, long total) {
            return new Progress(sinceMillis, verifiedAtMillis, startedAtMillis, isRequested, file, done, total);
        }

        /** After the clock has been set back, the recorded times would postpone every pass. */
        Progress validAt(long nowMillis) {
            long latest = Math.max(sinceMillis, Math.max(verifiedAtMillis, startedAtMillis));
            return latest <= nowMillis + PERIOD_MILLIS
                    ? this
                    : new Progress(Math.min(sinceMillis, nowMillis), 0, nowMillis, isRequested, "", 0, 0);
        }

        Progress finished() {
            return new Progress(sinceMillis, startedAtMillis, 0, false, "", 0, 0);
        }

        /** When the next pass, or the next file of the current pass, is due. */
        long dueMillis(long intervalMillis) {
            if (startedAtMillis == 0) {
                return verifiedAtMillis == 0 ? sinceMillis + FIRST_PASS_MILLIS : verifiedAtMillis + intervalMillis / 2;
            }
            long bytesPerMilli = Math.max(BYTES_PER_MILLI_MIN, Math.ceilDiv(4 * bytesTotal, intervalMillis));
            return isRequested ? 0 : startedAtMillis + bytesDone / bytesPerMilli;
        }
    }

    private record Listed(VerifiableFiles owner, Path file, long bytes) {}

    private final List<VerifiableFiles> sources;
    private final DamageReports reports;
    private final HintFile saved;
    private final long intervalMillis;
    private final Machine machine;
    private final VerificationPace pace;
    private final ExecutorService thread;
    private final PeriodicTask task;
    private final AtomicReference<Progress> progress;

    /** The files that the current pass has not checked, by name. Newer files wait for the next pass. */
    private final NavigableMap<String, Listed> remaining = new TreeMap<>();

    private Progress lastSaved;

    public Scrubber(
            List<VerifiableFiles> sources,
            DamageReports reports,
            Path progressFile,
            long intervalMillis,
            Scheduler scheduler,
            BackgroundBudget budget) {
        this.sources = sources;
        this.reports = reports;
        this.saved = new HintFile(progressFile);
        this.intervalMillis = intervalMillis;
        pace = new VerificationPace(budget, Work.SCRUB, intervalMillis);
        machine = scheduler.machine();
        lastSaved = saved.read(in -> new Progress(
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        in.getBoolean(),
                        in.getString(),
                        in.getLong(),
                        in.getLong()))
                .orElse(null);
        progress = new AtomicReference<>(
                lastSaved != null ? lastSaved : new Progress(machine.epochMillis(), 0, 0, false, "", 0, 0));
        thread = machine.newPool("scrub", 1, Integer.MAX_VALUE);
        task = new PeriodicTask("scrub", PERIOD_MILLIS, scheduler, () -> CompletableFuture.runAsync(this::step, thread))
                .withLongRuns()
                .withRetryDelay(PERIOD_MILLIS)
                .withDelay(() ->
                        Math.clamp(progress().dueMillis(intervalMillis) - machine.epochMillis(), 0, PERIOD_MILLIS));
    }

    @Override
    public void start() {
        task.start();
    }

    @Override
    public void close() {
        task.close();
        thread.shutdownNow();
    }

    public Progress progress() {
        return progress.get();
    }

    /** Begins a pass that is not spread, unless such a pass is in progress. */
    public void requestPass() {
        progress.updateAndGet(now -> now.isRequested() ? now : now.begun(machine.epochMillis(), true));
        task.wake();
    }

    private void step() {
        long now = machine.epochMillis();
        Progress before = progress.updateAndGet(known -> known.validAt(now));
        Progress after = before.dueMillis(intervalMillis) > now
                ? before
                : before.startedAtMillis() == 0 ? before.begun(now, false) : verifyNext(before);
        if (!after.equals(lastSaved)
                && saved.tryWrite(out -> out.putLong(after.sinceMillis())
                        .putLong(after.verifiedAtMillis())
                        .putLong(after.startedAtMillis())
                        .putBoolean(after.isRequested())
                        .putString(after.lastFile())
                        .putLong(after.bytesDone())
                        .putLong(after.bytesTotal()))) {
            lastSaved = after;
        }
        // A pass that was requested meanwhile wins.
        progress.compareAndSet(before, after);
    }

    private Progress verifyNext(Progress before) {
        long total = before.bytesTotal();
        if (remaining.isEmpty() || before.lastFile().isEmpty()) {
            remaining.clear();
            sources.forEach(owner -> owner.list()
                    .forEach((file, bytes) -> remaining.put(file.toString(), new Listed(owner, file, bytes))));
            remaining.headMap(before.lastFile(), true).clear();
            total = before.bytesDone()
                    + remaining.values().stream().mapToLong(Listed::bytes).sum();
        }
        if (!remaining.isEmpty()) {
            Listed next = remaining.firstEntry().getValue();
            next.owner().verify(next.file(), pace.after(machine.epochMillis() - before.startedAtMillis()));
            if (reports.hasSuspicions()) {
                throw new OperationalException("a file cannot be read, and may or may not be damaged");
            }
            remaining.pollFirstEntry();
            if (!remaining.isEmpty()) {
                return before.at(next.file().toString(), before.bytesDone() + next.bytes(), total);
            }
        }
        LOG.info(
                "checked all files bytes={} durationMillis={}",
                total,
                machine.epochMillis() - before.startedAtMillis());
        return before.finished();
    }
}
