package dev.tepui.storage.pool.member.load;

import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.protection.Disk;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Samples this member's load every few seconds and reports it over the last minute. Thread-safe. */
public final class LoadMeter {
    private static final long POLL_MILLIS = 5_000;

    /** The first and the last sample are one minute apart. */
    private static final int POLLS = 13;

    /** Below this CPU share, most CPU time is not spent on requests. */
    private static final double CPU_SHARE_MIN = 0.2;

    /** The weight of a sample above the known ceiling, so that increases are learned within minutes. */
    private static final double INCREASE_WEIGHT = 0.05;

    /**
     * The weight of a sample below the known ceiling. Decreases take hours, because backups and compactions also use
     * CPU.
     */
    private static final double DECREASE_WEIGHT = 0.0002;

    /**
     * The minimum write units per second per CPU, a sixth of the figure in docs/sizing.md. A member that measures less
     * is busy with other work, such as requests that entered the pool elsewhere or a table restore.
     */
    private static final double UNITS_MIN = 430;

    /**
     * The data sources. All counters are totals since the process started.
     *
     * @param readUnits the read units of requests that entered the pool here
     * @param writeUnits the write units of requests that entered the pool here
     * @param rejected the number of requests rejected because this member was overloaded
     * @param keptBytes the space of deleted tables. It is no load, because they are evicted when it is needed
     */
    public record Sources(
            CpuUsage cpus,
            DoubleSupplier readUnits,
            DoubleSupplier writeUnits,
            LongSupplier rejected,
            Supplier<Disk> disk,
            Supplier<BackgroundBudget.Spent> spent,
            LongSupplier keptBytes) {}

    private record Poll(
            long atMillis,
            long usedNanos,
            double readUnits,
            double writeUnits,
            long rejected,
            long idleNanos,
            BackgroundBudget.Spent spent) {}

    private final Sources sources;
    private final Scheduler scheduler;

    /** Accessed by one task at a time. */
    private final Deque<Poll> polls = new ArrayDeque<>();

    private OptionalDouble writeUnitsCeiling = OptionalDouble.empty();
    private volatile MemberLoad load;
    private final PeriodicTask task;

    /** Creates the meter; {@link #start} starts it. */
    public LoadMeter(Sources sources, Scheduler scheduler) {
        this.sources = sources;
        this.scheduler = scheduler;
        this.task = PeriodicTask.of("load-sampling", POLL_MILLIS, scheduler, this::poll);
    }

    /** Starts sampling. */
    public void start() {
        task.startNow();
    }

    /** Stops sampling. */
    public void close() {
        task.close();
    }

    /** Returns the load in the last minute; empty during the first minute. */
    public Optional<MemberLoad> load() {
        return Optional.ofNullable(load);
    }

    private void poll() {

        Poll now = new Poll(
                scheduler.nowMillis(),
                sources.cpus().usedNanos().getAsLong(),
                sources.readUnits().getAsDouble(),
                sources.writeUnits().getAsDouble(),
                sources.rejected().getAsLong(),
                sources.cpus().idleNanos().getAsLong(),
                sources.spent().get());
        polls.addLast(now);
        if (polls.size() == POLLS) {
            load = between(polls.removeFirst(), now);
        }
    }

    private MemberLoad between(Poll before, Poll now) {
        double seconds = Math.max(1, now.atMillis() - before.atMillis()) / 1e3;
        double cpus = sources.cpus().limit().getAsDouble();
        double share = Math.min(1, (now.usedNanos() - before.usedNanos()) / 1e9 / seconds / cpus);
        double readUnits = (now.readUnits() - before.readUnits()) / seconds;
        double writeUnits = (now.writeUnits() - before.writeUnits()) / seconds;
        if (share > CPU_SHARE_MIN) {
            updateCeiling((writeUnits + readUnits * MemberLoad.READ_UNIT_COST) / share, UNITS_MIN * cpus);
        }
        Disk disk = sources.disk().get();
        long keptBytes = sources.keptBytes().getAsLong();
        return new MemberLoad(
                cpus,
                share,
                readUnits,
                writeUnits,
                writeUnitsCeiling,
                Math.max(0, disk.usedShare() - (double) keptBytes / Math.max(1, disk.totalBytes())),
                now.rejected() - before.rejected(),
                Math.min(now.idleNanos(), before.idleNanos()) < 0
                        ? OptionalDouble.empty()
                        : OptionalDouble.of(Math.max(0, now.idleNanos() - before.idleNanos()) / 1e9 / seconds),
                (now.spent().clientMicros() - before.spent().clientMicros()) / 1e6 / seconds,
                (now.spent().jobMicros() - before.spent().jobMicros()) / 1e6 / seconds);
    }

    private void updateCeiling(double measured, double least) {
        if (measured < least && writeUnitsCeiling.isEmpty()) {
            // For example a process that has just started: the sample says nothing about its ceiling.
            return;
        }
        double found = Math.max(measured, least);
        double known = writeUnitsCeiling.orElse(found);
        writeUnitsCeiling =
                OptionalDouble.of(known + (found > known ? INCREASE_WEIGHT : DECREASE_WEIGHT) * (found - known));
    }
}
