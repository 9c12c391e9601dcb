package dev.tepui.storage.pool.member.load;

import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.pool.GroupLoads;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.member.load.LoadMessage.PoolLoad;
import dev.tepui.storage.pool.member.load.LoadMessage.Report;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.pool.request.placement.Placements;
import dev.tepui.storage.pool.request.protection.Disk;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Aggregates the load of all groups on the catalogue leader. Twice a minute, every member reports the load of its
 * groups and receives the aggregate. The next catalogue leader therefore continues from the same state, and all members
 * agree on who should lead each group. Nothing is persisted, so a restarted pool starts from scratch. Thread-safe.
 */
public final class LoadReports {
    private static final long PERIOD_MILLIS = 30_000;
    private static final long POLL_MILLIS = 1_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** Older reports are discarded. */
    private static final long REPORT_TTL_MILLIS = 2 * PERIOD_MILLIS + 5_000;

    /** The time after which all members know of a new preferred leader. */
    private static final long PROPAGATION_MILLIS = PERIOD_MILLIS + 10_000;

    /**
     * A cell whose disk usage exceeds this fraction receives no group merely because its load is low. A pool scales out
     * at a clearly higher usage.
     */
    private static final double FULL_DISK_SHARE = 0.6;

    /** The last two reports of a member. */
    private record Reports(Report last, Map<Integer, Double> before, long atMillis) {
        /** Returns a group's sustained load: the lower of the two reports. */
        double lasting(int group) {
            return Math.min(last.shares().getOrDefault(group, 0.0), before.getOrDefault(group, 0.0));
        }
    }

    private final Placements placements;
    private final Member self;
    private final Supplier<List<Replica>> replicas;
    private final Messenger messenger;
    private final Scheduler scheduler;
    private final CpuUsage cpus;
    private final Supplier<Disk> disk;
    private final GroupCpuShares work;

    /** Keyed by member address. Relevant only while this node leads the catalogue. */
    private final Map<String, Reports> reports = new ConcurrentHashMap<>();

    /** When each group's preferred leader last changed. */
    private final Map<Integer, Long> shiftedAtMillis = new ConcurrentHashMap<>();

    /** Null until this node has received or computed one. */
    private volatile PoolLoad agreement;

    /** Accessed by one task at a time. */
    private Report own;

    private long measuredAtMillis;
    private long agreedAtMillis;
    private volatile boolean reported;
    private final PeriodicTask task;

    /**
     * Creates the component; {@link #start} starts it.
     *
     * @param replicas this node's replicas
     * @param readingNanos the total time that a group's local replica has spent serving reads
     */
    public LoadReports(
            Placements placements,
            Member self,
            Supplier<List<Replica>> replicas,
            Messenger messenger,
            Scheduler scheduler,
            CpuUsage cpus,
            IntToLongFunction readingNanos,
            Supplier<Disk> disk) {
        this.placements = placements;
        this.self = self;
        this.replicas = replicas;
        this.messenger = messenger;
        this.scheduler = scheduler;
        this.cpus = cpus;
        this.disk = disk;
        this.work = new GroupCpuShares(new GroupCpuShares.Sources(cpus, replicas, readingNanos));
        this.task = PeriodicTask.of("load-reporting", POLL_MILLIS, scheduler, this::poll);
    }

    /** Starts measuring and reporting. */
    public void start() {
        task.startNow();
    }

    /** Stops reporting. */
    public void close() {
        task.close();
    }

    /** Returns the group loads as known to this node. */
    public GroupLoads loads() {
        return agreed().loads();
    }

    private PoolLoad agreed() {
        PoolLoad known = agreement;
        return known == null ? PoolLoad.NONE : known;
    }

    /**
     * Returns the preferred leader of a group. Empty while some members may not know of it yet, because they would
     * transfer the leadership back.
     */
    public Optional<Member> leader(Placement placement, int group) {
        long now = scheduler.nowMillis();
        Long shifted = shiftedAtMillis.get(group);
        boolean isPropagating = shifted != null && now - shifted < PROPAGATION_MILLIS;
        return isPropagating ? Optional.empty() : Optional.of(agreed().shifts().leader(placement, group));
    }

    /** Registers the handler of other members' load reports. */
    public void registerHandlers(MessageDispatcher messages) {
        messages.register(this::handle, MessageKind.LOAD_REPORT);
    }

    /** Responds to a message of another member; never blocks. Fails when this node does not lead the catalogue. */
    public CompletionStage<byte[]> handle(byte[] message) {
        if (catalogue().filter(Replica::isLeader).isEmpty()) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("this member is not the leader of the catalogue"));
        }
        try {
            recordReport(Report.decode(message));
        } catch (EncodingException garbage) {
            return CompletableFuture.failedFuture(garbage);
        }
        return CompletableFuture.completedFuture(agreed().encode());
    }

    private Optional<Replica> catalogue() {
        return replicas.get().stream()
                .filter(replica -> replica.group() == Replica.CATALOGUE)
                .findFirst();
    }

    private void poll() {

        long now = scheduler.nowMillis();
        if (own == null || now - measuredAtMillis >= PERIOD_MILLIS) {
            own = new Report(self.address(), disk.get().usedShare(), work.shares(now));
            measuredAtMillis = now;
            reported = false;
        }
        if (!reported) {
            report();
        }
    }

    private void report() {
        Optional<Replica> catalogue = catalogue();
        if (catalogue.filter(Replica::isLeader).isPresent()) {
            reported = true;
            recordReport(own);
            aggregate();
            return;
        }
        catalogue.flatMap(Replica::leader).ifPresent(leader -> {
            reported = true;
            messenger
                    .send(leader, own.encode(), TIMEOUT)
                    .thenAccept(response -> learn(PoolLoad.decode(response)))
                    .exceptionally(notHeard -> {
                        // Retry, because there may soon be another leader.
                        reported = false;
                        return null;
                    });
        });
    }

    /** Copying groups keeps members busy. If that counted as load, each move would trigger more moves. */
    private void recordReport(Report report) {
        long now = scheduler.nowMillis();
        boolean moving = placements.get().hasMoves();
        Report counts = moving ? new Report(report.member(), report.diskShare(), Map.of()) : report;
        reports.compute(
                report.member(),
                (member, known) -> new Reports(
                        counts, known == null ? Map.of() : known.last().shares(), now));
    }

    /** Recomputes the group loads and the preferred leaders. */
    private void aggregate() {
        long now = scheduler.nowMillis();
        reports.values().removeIf(known -> now - known.atMillis() > REPORT_TTL_MILLIS);
        Placement placement = placements.get();
        GroupLoads loads = agreed().loads()
                .after(
                        Math.min(now - agreedAtMillis, PERIOD_MILLIS),
                        placement.layout(),
                        group -> sustainedLoad(placement, group))
                .withFullCells(fullCells(placement));
        agreedAtMillis = now;
        learn(new PoolLoad(
                loads, agreed().shifts().next(placement, loads, cpus.limit().getAsDouble())));
    }

    /** Returns the mean over the group's members, so that a cell's load equals that of its members. */
    private double sustainedLoad(Placement placement, int group) {
        if (group >= placement.places().size() || placement.isMoving(group)) {
            return 0;
        }
        return placement.voters(group).stream()
                .map(voter -> reports.get(voter.address()))
                .filter(Objects::nonNull)
                .mapToDouble(known -> known.lasting(group))
                .average()
                .orElse(0);
    }

    private Set<Integer> fullCells(Placement placement) {
        return placement.members().members().stream()
                .filter(member -> isFull(reports.get(member.address())))
                .map(Member::cell)
                .collect(Collectors.toSet());
    }

    /**
     * A member without a report counts as full: its disk usage is unknown, and a group sent to it may not arrive until
     * it returns.
     */
    private static boolean isFull(Reports knownOrNull) {
        return knownOrNull == null || knownOrNull.last().diskShare() > FULL_DISK_SHARE;
    }

    private void learn(PoolLoad heard) {
        PoolLoad before = agreement;
        if (before != null) {
            long now = scheduler.nowMillis();
            heard.shifts().changedSince(before.shifts()).forEach(group -> shiftedAtMillis.put(group, now));
        }
        agreement = heard;
    }
}
