package dev.tepui.operator.observe;

import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.NodeStatus.Load;
import dev.tepui.admin.NodeStatus.Place;
import dev.tepui.admin.NodeStatus.Placement;
import dev.tepui.crd.v1alpha1.PoolAutoscaling;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One sample of a pool's load.
 *
 * @param cells the number of cells
 * @param moving whether replication groups were moving, or not all cells were in use
 * @param shares the utilization; null unless all members were ready and reported their load
 */
public record PoolLoad(Instant at, int cells, boolean moving, Shares shares) {
    /** The write units per second that any member CPU can serve, and the read units with the same cost. */
    private static final double WRITES_PER_CPU = 430;

    private static final double READS_PER_CPU = 4_300;

    /** A job uses at most this multiple of its estimated cost, which omits the work of other members. */
    private static final double JOB_COST_FACTOR_MAX = 10;

    private static final double BUSY_SHARE = 0.5;

    /**
     * The utilization of the pool's capacity, where 1 is full.
     *
     * @param processors the CPU utilization in the busiest zone, without jobs that end automatically
     * @param units the consumed units, relative to the members' estimated capacity; null without an estimate
     * @param provisioned the provisioned units of all tables, relative to the same capacity; null if the members do not
     *     report them
     * @param disks the share of their volumes that the members' own data uses in the fullest zone; null for a
     *     self-managed pool
     * @param data the {@linkplain MemberRoom#dataShare data} of a self-managed pool in its fullest zone; otherwise null
     * @param kept what kept tables would add to {@code disks} or {@code data}
     * @param refusals whether a member has rejected requests because of overload
     */
    public record Shares(
            double processors,
            Double units,
            Double provisioned,
            Double disks,
            Double data,
            double kept,
            boolean refusals) {
        private Shares withKeptTables() {
            return new Shares(processors, units, provisioned, plusKept(disks), plusKept(data), 0, refusals);
        }

        private Double plusKept(Double shareOrNull) {
            return shareOrNull == null ? null : shareOrNull + kept;
        }
    }

    /** This sample as if kept tables were ordinary data. */
    public PoolLoad withKeptTables() {
        return new PoolLoad(at, cells, moving, shares == null ? null : shares.withKeptTables());
    }

    /** Takes a sample from the members' responses. A self-managed pool omits new members, which may never start. */
    public static PoolLoad of(ObservedPool observed, Instant now) {
        boolean isSelfManaged = PoolAutoscaling.isSelfManaged(observed.pool());
        int cells = observed.placedCells().filter(any -> isSelfManaged).orElse(Member.cells(observed.pool()));
        Map<String, NodeStatus> responses = observed.statusesByHost();
        List<NodeStatus> members = observed.members().keySet().stream()
                .filter(host -> !isSelfManaged || !observed.isUnplaced(host))
                .map(responses::get)
                .toList();
        boolean reported = !members.isEmpty()
                && members.stream().allMatch(member -> member != null && member.ready() && member.load() != null);
        boolean moving = PoolShape.of(observed.pool()).isChanging()
                || observed.placement()
                        .filter(placement -> isMoving(placement, cells))
                        .isPresent();
        return new PoolLoad(now, cells, moving, reported ? shares(observed, members, isSelfManaged) : null);
    }

    /** Whether a signal other than the data may be about to need more cells. */
    boolean isBusy() {
        return shares != null
                && (shares.refusals()
                        || Stream.of(shares.processors(), shares.units(), shares.provisioned())
                                .anyMatch(share -> share != null && share > BUSY_SHARE));
    }

    private static boolean isMoving(Placement placement, int cells) {
        return placement.cells() != cells || placement.groups().stream().anyMatch(Place::isMoving);
    }

    private static Shares shares(ObservedPool observed, List<NodeStatus> members, boolean isSelfManaged) {
        List<Load> loads = members.stream().map(NodeStatus::load).toList();
        double reads = ceiling(loads, Load::readUnitsCeiling);
        double writes = ceiling(loads, Load::writeUnitsCeiling);
        double units = sum(loads, Load::readUnitsPerSecond) / reads + sum(loads, Load::writeUnitsPerSecond) / writes;
        double lasting = 1 - jobShare(loads);
        return new Shares(
                inTheBusiestZone(
                        members,
                        member -> lasting * new MemberRoom(observed, member).usedCpus(),
                        member -> isSelfManaged
                                ? new MemberRoom(observed, member).cpus()
                                : member.load().processors()),
                Double.isInfinite(reads) && Double.isInfinite(writes) ? null : units,
                provisioned(members.getFirst().provisioned(), loads, reads, writes),
                isSelfManaged ? null : inTheFullestZone(observed, members, MemberRoom::diskShare),
                isSelfManaged ? inTheFullestZone(observed, members, MemberRoom::dataShare) : null,
                inTheFullestZone(observed, members, isSelfManaged ? MemberRoom::keptDataShare : MemberRoom::keptShare),
                loads.stream().anyMatch(load -> load.refused() > 0));
    }

    private static double inTheFullestZone(
            ObservedPool observed, List<NodeStatus> members, ToDoubleFunction<MemberRoom> share) {
        return inTheBusiestZone(members, member -> share.applyAsDouble(new MemberRoom(observed, member)), member -> 1);
    }

    /**
     * The share of the pool's CPU usage that jobs cause. They take whatever clients leave, and also load the members
     * that replicate their writes, so the estimates of all members are compared.
     */
    private static double jobShare(List<Load> loads) {
        double jobs = sum(loads, Load::jobCost);
        double used = sum(loads, load -> load.processorShare() * load.processors());
        return jobs == 0 ? 0 : jobs / Math.max(jobs + sum(loads, Load::clientCost), used / JOB_COST_FACTOR_MAX);
    }

    /**
     * Members estimate their capacity only under load, and lose the estimate when they restart. Until they have one,
     * the minimum capacity is used, which can prevent scaling in but never causes scaling out.
     */
    private static Double provisioned(
            NodeStatus.Provisioned unitsOrNull, List<Load> loads, double reads, double writes) {
        if (unitsOrNull == null) {
            return null;
        }
        if (Double.isInfinite(reads) || Double.isInfinite(writes)) {
            double needed = unitsOrNull.readUnits() / READS_PER_CPU + unitsOrNull.writeUnits() / WRITES_PER_CPU;
            return Math.min(1, needed / sum(loads, Load::processors));
        }
        return unitsOrNull.readUnits() / reads + unitsOrNull.writeUnits() / writes;
    }

    private static double inTheBusiestZone(
            List<NodeStatus> members, ToDoubleFunction<NodeStatus> used, ToDoubleFunction<NodeStatus> available) {
        return members.stream().collect(Collectors.groupingBy(NodeStatus::zone)).values().stream()
                .mapToDouble(zone -> sum(zone, used) / sum(zone, available))
                .max()
                .orElse(0);
    }

    private static <T> double sum(List<T> all, ToDoubleFunction<T> of) {
        return all.stream().mapToDouble(of).sum();
    }

    /** The total capacity of all members, using the average for those without an estimate. Infinite if none has one. */
    private static double ceiling(List<Load> loads, Function<Load, Double> of) {
        double average = loads.stream()
                .map(of)
                .filter(Objects::nonNull)
                .mapToDouble(Double::doubleValue)
                .average()
                .orElse(Double.POSITIVE_INFINITY);
        return average * loads.size();
    }
}
