package dev.tepui.operator.observe;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.crd.v1alpha1.PoolStorageGrowth;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Optional;

/** The CPUs and the space that a member of a self-managed pool can use, on a node or a disk that it may share. Pure. */
public record MemberRoom(ObservedPool observed, NodeStatus member) {
    /** The write path of a cell has serial stages, which more CPUs do not speed up. */
    private static final double USABLE_CPUS = 4;

    private static final double CPUS_MIN = 0.25;

    /** A cell is added this many points after the expansion, which normally prevents that, and before the reserve. */
    private static final int CELL_AFTER_PERCENT = 10;

    private static final int CELL_AT_PERCENT = 70;
    private static final int CELL_AT_PERCENT_MAX = 85;

    /** Moving less data than this share of a shared disk would not relieve it. */
    private static final double SHARED_DISK_MIN = 0.2;

    /** What it uses and what is idle on its node, at least its request and at most its limit. */
    double cpus() {
        NodeStatus.Load load = member.load();
        ResourceRequirements resources = observed.pool().getSpec().getResources();
        if (load.idleProcessors() == null || resources.getLimits().containsKey("cpu")) {
            return load.processors();
        }
        double request = Optional.ofNullable(resources.getRequests().get("cpu"))
                .map(MemberRoom::amount)
                .orElse(CPUS_MIN);
        double available = Math.min(USABLE_CPUS, load.processorShare() * load.processors() + load.idleProcessors());
        return Math.min(load.processors(), Math.max(Math.max(CPUS_MIN, request), available));
    }

    /** Its data, relative to the size at which its volume or its memory needs another cell. */
    double dataShare() {
        NodeStatus.IndexMemory indexes = member.indexMemory();
        return Math.max(
                volumeShare() * 100 / cellAtPercent(),
                indexes == null ? 0 : (double) indexes.bytes() / indexes.capacityBytes());
    }

    /** The share of its volume at which it needs another cell. */
    int cellAtPercent() {
        PoolStorageGrowth growth = storage().growth();
        return growth == null
                ? CELL_AT_PERCENT
                : Math.min(CELL_AT_PERCENT_MAX, growth.atUsedPercent() + CELL_AFTER_PERCENT);
    }

    /** The share of its disk that kept tables use. */
    double keptShare() {
        NodeStatus.Disk disk = member.disk();
        return disk == null ? 0 : (double) disk.keptBytes() / Math.max(1, disk.totalBytes());
    }

    private double volumeShare() {
        if (!sharesDisk()) {
            return member.load().diskShare();
        }
        long own = Optional.ofNullable(member.load().storeBytes()).orElse(0L);
        double room = Math.max(
                own + member.disk().freeBytes() + member.disk().keptBytes(),
                SHARED_DISK_MIN * member.disk().totalBytes());
        PoolStorageGrowth growth = storage().growth();
        return own / Math.min(room, Math.max(amount(storage().size()), growth == null ? 0 : amount(growth.limit())));
    }

    /** Whether its volume is a directory of a larger file system, whose usage says nothing about the member. */
    public boolean sharesDisk() {
        PersistentVolumeClaim claim = observed.claims().get(PoolNames.DATA_VOLUME + "-" + member.node());
        return member.disk() != null
                && Optional.ofNullable(claim)
                        .flatMap(DataVolume::capacityOf)
                        .filter(size -> member.disk().totalBytes() > 2 * amount(size))
                        .isPresent();
    }

    private PoolStorage storage() {
        return observed.pool().getSpec().getStorage();
    }

    private static double amount(Quantity quantity) {
        return quantity.getNumericalAmount().doubleValue();
    }
}
