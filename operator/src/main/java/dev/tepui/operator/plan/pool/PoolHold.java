package dev.tepui.operator.plan.pool;

import dev.tepui.admin.text.Shell;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.RecoveryPolicy;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.volume.PoolRecord;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.naming.RecoverySettings;
import dev.tepui.operator.observe.DataVolume;
import dev.tepui.operator.observe.EarlierData;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides whether a new pool must wait, because it would start empty in place of an earlier pool. */
public final class PoolHold {
    private PoolHold() {}

    /**
     * Why the operator creates no default pool. Matching zones would not be sufficient, because the earlier pool may
     * have had TLS, encryption or authentication.
     */
    public static String ofDefaultPool(PoolNames pool, EarlierData earlier) {
        String problem = "There is no StoragePool " + PoolNames.DEFAULT_POOL + ", and the operator creates none. ";
        return earlier.volumes().isEmpty()
                ? problem + "These Tables existed in an earlier pool: " + NameList.of(earlier.tables())
                        + ". Apply that pool's manifest. To start empty, delete these Tables and apply them again."
                : problem + describe(pool, earlier.volumes())
                        + " Apply a StoragePool with that pool's zones and settings. To start empty, delete these"
                        + " volumes, and the Tables that existed in that pool.";
    }

    /**
     * The record of a change that was in progress when the earlier StoragePool or its status was lost. The members in
     * the spec may then lack data, so the pool continues with those of the record.
     */
    public static Optional<PoolRecord> interruptedChange(StoragePool pool, List<DataVolume> volumes) {
        List<String> zones = PoolShape.namesOf(pool.getSpec().zones);
        return changing(volumes.stream().filter(volume -> !volume.released()))
                .filter(known -> zones.equals(
                                PoolShape.namesOf(known.membership().zones()))
                        || zones.equals(PoolShape.namesOf(known.membership().nextZones())));
    }

    /** Whether the volumes record a change of members in progress. */
    public static boolean isChanging(List<DataVolume> volumes) {
        return changing(volumes.stream()).isPresent();
    }

    private static Optional<PoolRecord> changing(Stream<DataVolume> volumes) {
        return recordOf(volumes)
                .filter(known -> known.standIn() != null
                        || !known.membership().nextZones().isEmpty());
    }

    private static Optional<PoolRecord> recordOf(Stream<DataVolume> volumes) {
        return volumes.findFirst().flatMap(DataVolume::pool);
    }

    /** Why the members of a pool that is not bootstrapped must not start; empty if they would find all earlier data. */
    public static Optional<String> of(StoragePool pool, List<DataVolume> volumes) {
        // Another policy is a standing decision about a deleted namespace, but a restore lacks the last writes.
        RecoveryPolicy policy = RecoverySettings.policy(pool);
        Predicate<DataVolume> awaited = volume -> !volume.released()
                || policy == RecoveryPolicy.Hold
                || policy == RecoveryPolicy.Restore && volume.kept();
        List<String> zones = pool.getSpec().zones.stream().map(PoolZone::name).toList();
        boolean resumes = interruptedChange(pool, volumes).isPresent();
        boolean isSettled = !isChanging(volumes);
        Predicate<DataVolume> inZones = volume -> resumes || isSettled && zones.contains(volume.zone());
        Predicate<DataVolume> inCells = volume -> resumes || volume.cell() < Member.cells(pool);
        Predicate<DataVolume> mounted = inZones.and(inCells).and(volume -> !volume.released());
        // Members with data report their pool's cells, so the operator then starts the members of further cells.
        boolean findsData = volumes.stream().anyMatch(mounted);
        List<DataVolume> missed = volumes.stream()
                .filter(mounted.negate())
                .filter(awaited)
                .filter(volume -> !findsData || inCells.test(volume) || !inZones.test(volume))
                .toList();
        return missed.isEmpty() || Annotations.ignoresEarlierVolumes(pool)
                ? Optional.empty()
                : Optional.of("The members are not started, because they would not mount all earlier data. "
                        + describe(PoolNames.of(pool), missed)
                        + " To recover the data, spec.zones and spec.cells must be those of that pool. To start"
                        + " without it, delete these volumes, or annotate this StoragePool with "
                        + Annotations.IGNORE_EARLIER_VOLUMES + "=true.");
    }

    private static String describe(PoolNames pool, List<DataVolume> volumes) {
        List<String> zones = recordOf(volumes.stream())
                .map(known -> PoolShape.namesOf(known.latestZones()))
                .orElseGet(
                        () -> volumes.stream().map(DataVolume::zone).distinct().toList());
        return "An earlier pool has left volumes in the zones " + String.join(", ", zones)
                + ": " + NameList.of(volumes.stream().map(DataVolume::object).toList()) + "."
                + (volumes.stream().anyMatch(DataVolume::released) ? reattachment(pool) : "");
    }

    /** The sentences about the commands for released volumes, each after a space. */
    public static String reattachment(PoolNames pool) {
        return " To reattach the released volumes, run: "
                + Shell.command("kubectl tepui reattach --namespace", pool.namespace(), pool.name())
                + ". To discard them, run: "
                + Shell.command("kubectl tepui purge volumes --namespace", pool.namespace(), pool.name()) + ".";
    }
}
