package dev.tepui.storage.background.maintenance;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.Placement.PlannedSplit;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.Placements;
import dev.tepui.storage.task.PeriodicWorker;
import dev.tepui.storage.task.Scheduler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks once a minute whether a group that this node leads is overloaded or too large, and if so plans its split in
 * the catalogue ({@link SplitPolicy}). {@link SplitCoordinator} performs the split.
 */
public final class HotGroupDetector extends PeriodicWorker {
    private static final Logger LOG = LoggerFactory.getLogger(HotGroupDetector.class);
    private static final long PERIOD_MILLIS = 60_000;

    private final Groups groups;
    private final Placements placements;
    private final Supplier<List<Replica>> replicas;
    private final IntFunction<List<Integer>> writtenHashes;
    private final IntToLongFunction itemBytes;
    private final LongSupplier reserveBytes;
    private final int cpus;
    private final Scheduler scheduler;

    // The values of the last round; rounds never overlap.
    private Map<Integer, Long> applyingNanos = Map.of();
    private long polledAtMillis;

    /**
     * @param replicas this node's replicas
     * @param writtenHashes a sample of the hashes that a group on this node has recently written
     * @param itemBytes the disk space of a group's items on this node
     * @param cpus the number of CPUs of a member
     */
    public HotGroupDetector(
            Groups groups,
            Placements placements,
            Supplier<List<Replica>> replicas,
            IntFunction<List<Integer>> writtenHashes,
            IntToLongFunction itemBytes,
            LongSupplier reserveBytes,
            int cpus,
            Scheduler scheduler) {
        super("hot-group-detection", PERIOD_MILLIS, scheduler);
        this.groups = groups;
        this.placements = placements;
        this.replicas = replicas;
        this.writtenHashes = writtenHashes;
        this.itemBytes = itemBytes;
        this.reserveBytes = reserveBytes;
        this.cpus = cpus;
        this.scheduler = scheduler;
    }

    @Override
    protected CompletionStage<Void> round() {
        long now = scheduler.nowMillis();
        double passedNanos = TimeUnit.MILLISECONDS.toNanos(Math.max(1, now - polledAtMillis));
        Map<Integer, Long> before = applyingNanos;
        Map<Integer, Long> after = new HashMap<>();
        Optional<PlannedSplit> wanted = Optional.empty();
        for (Replica replica : replicas.get()) {
            int group = replica.group();
            long nanos = replica.applyingNanos();
            after.put(group, nanos);
            if (wanted.isEmpty()
                    && group != Replica.CATALOGUE
                    && replica.isLeaderWithAllVoters()
                    && before.containsKey(group)) {
                wanted = splitIfNeeded(group, (nanos - before.get(group)) / passedNanos);
            }
        }
        applyingNanos = after;
        polledAtMillis = now;
        return wanted.map(this::plan).orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    private Optional<PlannedSplit> splitIfNeeded(int group, double busy) {
        Placement placement = placements.get();
        if (group >= placement.layout().count()) {
            return Optional.empty();
        }
        GroupLoad load = new GroupLoad(busy, writtenHashes.apply(group));
        return SplitPolicy.forLoad(placement, group, load, cpus)
                .or(() ->
                        SplitPolicy.forSize(placement, group, itemBytes.applyAsLong(group), reserveBytes.getAsLong()));
    }

    private CompletionStage<Void> plan(PlannedSplit wanted) {
        return groups.write(Replica.CATALOGUE, new Command.BeginSplit(wanted.group(), wanted.firstHash()))
                .thenAccept(reply -> LOG.info(
                        "requested the split of a hot or large group group={} firstHash={} reply={}",
                        wanted.group(),
                        wanted.firstHash(),
                        reply));
    }
}
