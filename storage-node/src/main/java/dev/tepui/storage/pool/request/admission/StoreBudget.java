package dev.tepui.storage.pool.request.admission;

import dev.tepui.storage.group.consensus.SyncDelays;
import dev.tepui.storage.task.Pacer;
import java.util.concurrent.TimeUnit;

/**
 * What the volume and the compactions allow: it charges background work to the {@link DiskBudget} and the
 * {@link WriteThrottle}. Only {@link #clientWriteCpus} is thread-safe.
 */
final class StoreBudget {
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(BackgroundBudget.IDLE_MILLIS);

    /** The backlog rises and falls with each flush and compaction, and the throttle follows its mean. */
    private static final double BACKLOG_MEAN_SECONDS = 10;

    private final int memberCpus;
    private final Debt ofDisk;
    private final Debt ofWrites;
    private volatile double backlogCycles;
    private DiskBudget disk = new DiskBudget();
    private long recordedNanos;
    private long syncsJudgedNanos;

    StoreBudget(long nowNanos, int memberCpus) {
        this.memberCpus = memberCpus;
        ofDisk = new Debt(nowNanos);
        ofWrites = new Debt(nowNanos);
        recordedNanos = nowNanos;
        syncsJudgedNanos = nowNanos - IDLE_NANOS;
    }

    /** Returns the nanoseconds until the next step may begin. */
    long charge(long nowNanos, Work work, long micros, double diskShares) {
        long debt = 0;
        if (work.isDiskJob()) {
            double bytes = micros * Pacer.BYTES_PER_MICRO / diskShares;
            disk.recordJob((long) bytes);
            debt = ofDisk.charge(nowNanos, (long) (bytes / disk.forJobs() * 1e9));
        }
        if (work.addsItems()) {
            debt = Math.max(
                    debt, ofWrites.charge(nowNanos, (long) (TimeUnit.MICROSECONDS.toNanos(micros) / jobCpus())));
        }
        return debt;
    }

    /** See {@link BackgroundBudget#recordStore}. */
    void record(long nowNanos, boolean hasClients, long compactedBytes, SyncDelays.Verdict syncs, double cycles) {
        double seconds = Math.max(1e-3, (nowNanos - recordedNanos) / 1e9);
        recordedNanos = nowNanos;
        // A follower without requests of its own still delays those of its leaders, as long as it syncs often.
        if (hasClients || nowNanos - syncsJudgedNanos < IDLE_NANOS) {
            disk.advance(seconds, compactedBytes, syncs == SyncDelays.Verdict.CONGESTED);
        } else {
            disk = new DiskBudget();
        }
        syncsJudgedNanos = syncs == SyncDelays.Verdict.UNKNOWN ? syncsJudgedNanos : nowNanos;
        backlogCycles = cycles + (backlogCycles - cycles) * Math.exp(-seconds / BACKLOG_MEAN_SECONDS);
    }

    boolean hasLimit() {
        return Double.isFinite(disk.bytesPerSecond()) || Double.isFinite(jobCpus());
    }

    double compactionBytesPerSecond() {
        return disk.forCompactions();
    }

    double clientWriteCpus() {
        return WriteThrottle.clientCpus(backlogCycles, memberCpus);
    }

    private double jobCpus() {
        return WriteThrottle.jobCpus(backlogCycles, memberCpus);
    }
}
