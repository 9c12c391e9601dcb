package dev.tepui.storage.pool.request.admission;

import dev.tepui.storage.group.consensus.SyncDelays;
import dev.tepui.storage.task.Pacer;
import java.util.ArrayList;
import java.util.List;

/**
 * What the volume and the compactions allow: it charges background work to the {@link DiskBudget} and the
 * {@link WriteThrottle}. Only {@link #clientWriteCpus} is thread-safe.
 */
final class StoreBudget {

    /** The backlog rises and falls with each flush and compaction, and the throttle follows its mean. */
    private static final double BACKLOG_MEAN_SECONDS = 10;

    private final int memberCpus;
    private final Debt ofDisk;
    private final Debt ofWrites;
    private volatile double backlogCycles;
    private DiskBudget disk = new DiskBudget();
    private long recordedNanos;

    StoreBudget(long nowNanos, int memberCpus) {
        this.memberCpus = memberCpus;
        ofDisk = new Debt(nowNanos, () -> disk.forJobs());
        ofWrites = new Debt(nowNanos, () -> jobCpus() * 1e6);
        recordedNanos = nowNanos;
    }

    /** Returns what a step must wait for. The caller owns the list. */
    List<Debt.Share> charge(long nowNanos, Work work, long micros, double diskUrgency) {
        List<Debt.Share> shares = new ArrayList<>();
        if (work.isDiskJob()) {
            double bytes = micros * Pacer.BYTES_PER_MICRO / diskUrgency;
            disk.recordJob((long) bytes);
            shares.add(ofDisk.charge(nowNanos, bytes));
        }
        if (work.addsItems()) {
            shares.add(ofWrites.charge(nowNanos, (double) micros));
        }
        return shares;
    }

    /** See {@link BackgroundBudget#recordStore}. */
    void record(long nowNanos, boolean hasClients, long compactedBytes, SyncDelays.Verdict syncs, double cycles) {
        double seconds = Math.max(1e-3, (nowNanos - recordedNanos) / 1e9);
        recordedNanos = nowNanos;
        if (hasClients) {
            disk.advance(seconds, compactedBytes, syncs == SyncDelays.Verdict.CONGESTED);
        } else {
            disk = new DiskBudget();
        }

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
