package dev.tepui.operator.observe;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.crd.v1alpha1.PoolStorageGrowth;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Optional;

/** The CPUs and the space that a member can use, on a node or a disk that it may share. Pure. */
public record MemberRoom(ObservedPool observed, NodeStatus member) {
    /** The write path of a cell has serial stages, which more CPUs do not speed up. */
    private static final double USABLE_CPUS = 4;

    private static final double CPUS_MIN = 0.25;

    /** A cell is added this many points after the expansion, which normally prevents that, and before the reserve. */
    private static final int CELL_AFTER_PERCENT = 10;

    private static final int CELL_AT_PERCENT = 70;
    private static final int CELL_AT_PERCENT_MAX = 85;

    /** A node has room for a further member if its CPUs suffice for this many. */
    private static final double MEMBERS_OF_ROOMY_NODE = 1.5;

    /** If other data leaves a member less of its disk, that data is the problem, and not the member's. */
    private static final double DISK_SHARE_MIN = 0.5;

    /** A file system that differs from its PVC by this factor does not follow the PVC's size. */
    private static final double SIZE_MISMATCH = 1.5;

    /** What it uses and what is idle on its node, at least its request and at most its limit. */
    double cpus() {
        NodeStatus.Load load = member.load();
        ResourceRequirements resources = observed.pool().getSpec().resources;
        if (load.idleProcessors() == null || resources.getLimits().containsKey("cpu")) {
            return load.processors();
        }
        double request = Optional.ofNullable(resources.getRequests().get("cpu"))
                .map(MemberRoom::amount)
                .orElse(CPUS_MIN);
        double available = Math.min(USABLE_CPUS, usedCpus() + load.idleProcessors());
        return Math.min(load.processors(), Math.max(Math.max(CPUS_MIN, request), available));
    }

    double usedCpus() {
        return member.load().processorShare() * member.load().processors();
    }

    /** Whether its node has CPUs that it cannot use, because of their number or of a limit from any source. */
    public boolean leavesCpusIdle() {
        NodeStatus.Load load = member.load();
        return load != null
                && load.idleProcessors() != null
                && usedCpus() + load.idleProcessors() >= MEMBERS_OF_ROOMY_NODE * cpus();
    }

    /** Its data, relative to the size at which its volume or its memory needs another cell. */
    double dataShare() {
        NodeStatus.IndexMemory indexes = member.indexMemory();
        return Math.max(
                Math.max(diskShare(), sizeShare()) * 100 / cellAtPercent(),
                indexes == null ? 0 : (double) indexes.bytes() / indexes.capacityBytes());
    }

    /** The share of its volume at which it needs another cell. */
    private int cellAtPercent() {
        PoolStorageGrowth growth = storage().growth();
        return growth == null
                ? CELL_AT_PERCENT
                : Math.min(CELL_AT_PERCENT_MAX, growth.atUsedPercent() + CELL_AFTER_PERCENT);
    }

    /** What its kept tables would add to {@link #dataShare}. */
    double keptDataShare() {
        return keptShare() * 100 / cellAtPercent();
    }

    /** What its kept tables would add to {@link #diskShare}. */
    double keptShare() {
        return roomBytes().map(room -> member.disk().keptBytes() / room).orElse(0.0);
    }

    /** The share of its room on the disk that its data uses. Requires a reported load. */
    double diskShare() {
        return ownShare().orElse(member.load().diskShare());
    }

    /** A directory of a large disk has no bound of its own, so the spec provides one. */
    private double sizeShare() {
        PoolStorageGrowth growth = storage().growth();
        double size = Math.max(amount(storage().size()), growth == null ? 0 : amount(growth.limit()));
        return dataBytes().orElse(0L) / Math.max(size, capacity().orElse(0.0));
    }

    /** Whether its own data fills its volume to a percentage, and a larger PVC would give it more room. */
    public boolean needsExpansion(int percent) {
        return ownShare()
                        .filter(share -> share * 100 >= percent || member.disk().low())
                        .isPresent()
                && !hasMostlyOtherData()
                && capacity().stream()
                        .map(size -> member.disk().totalBytes() / size)
                        .allMatch(ratio -> ratio < SIZE_MISMATCH && ratio > 1 / SIZE_MISMATCH);
    }

    /** Whether its volume is a directory of a disk on which other data takes more space than its own files. */
    public boolean hasMostlyOtherData() {
        return ownBytes().filter(own -> usedBytes() - own > own).isPresent();
    }

    /** The space that its files need on a new volume; at most that if it does not report them. */
    public long neededBytes() {
        return member.disk() == null ? 0 : ownBytes().orElse(usedBytes());
    }

    private Optional<Double> ownShare() {
        return roomBytes().flatMap(room -> dataBytes().map(data -> data / room));
    }

    private Optional<Double> roomBytes() {
        NodeStatus.Disk disk = member.disk();
        return ownBytes().map(own -> Math.max(own + disk.freeBytes(), DISK_SHARE_MIN * disk.totalBytes()));
    }

    /** Kept tables do not count, because the member evicts them when it needs their space. */
    private Optional<Long> dataBytes() {
        return ownBytes().map(own -> Math.max(0, own - member.disk().keptBytes()));
    }

    /** A member of the previous release reports only its store. A file system may compress files. */
    private Optional<Long> ownBytes() {
        return Optional.ofNullable(member.disk())
                .filter(disk -> disk.totalBytes() > 0)
                .flatMap(disk -> Optional.ofNullable(disk.ownBytes())
                        .or(() -> Optional.ofNullable(member.load())
                                .map(NodeStatus.Load::storeBytes)
                                .map(store -> store + disk.keptBytes())))
                .map(own -> Math.min(own, usedBytes()));
    }

    private long usedBytes() {
        return member.disk().totalBytes() - member.disk().freeBytes();
    }

    private Optional<Double> capacity() {
        return Optional.ofNullable(observed.claims().get(PoolNames.DATA_VOLUME + "-" + member.node()))
                .flatMap(DataVolume::capacityOf)
                .map(MemberRoom::amount);
    }

    private PoolStorage storage() {
        return observed.pool().getSpec().storage;
    }

    private static double amount(Quantity quantity) {
        return quantity.getNumericalAmount().doubleValue();
    }
}
