package dev.tepui.operator.plan.pool;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.volume.PoolRecord;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.crd.volume.VolumeLabels.State;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.ObservedPool;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@link VolumeLabels} that a PVC and its PersistentVolume should have. The PVC is marked last, so its labels show
 * that nothing is left to do. Pure.
 *
 * @param labels all except the generation, which depends on the member's other volumes
 */
public record VolumeMark(PersistentVolumeClaim claim, Map<String, String> labels, Map<String, String> annotations) {
    /** The metadata to add to an object. */
    public record Patch(String name, Map<String, String> labels, Map<String, String> annotations) {}

    /** The marks that are missing or outdated. They reflect the status, on which this reconciliation acts. */
    static List<VolumeMark> find(ObservedPool observed, MemberChangePlan change, Instant now) {
        StoragePool pool = observed.pool();
        if (PoolShape.recorded(pool).isEmpty() || pool.getStatus().poolID == null) {
            return List.of();
        }
        PoolShape shape = PoolShape.of(pool);
        PoolRecord wanted = new PoolRecord(
                now.toEpochMilli(),
                pool.getStatus().poolID,
                shape.cells(),
                shape.replacing() == null ? null : Member.podOf(shape.standInHost()),
                pool.getStatus().membership.withoutProgress(),
                Labels.isManagedByOperator(pool) ? PoolRecord.encode(pool.getSpec()) : null);
        Set<String> placed = new ChangeSafety(observed).currentPlacement().isEmpty()
                ? Set.of()
                : observed.placedHosts().stream().map(Member::podOf).collect(Collectors.toSet());
        // A retained volume that returns may need a change, which only its label shows until the status has it.
        boolean isRecorded = Objects.equals(
                        change.status().storageClassName(), wanted.membership().storageClassName())
                && Objects.equals(change.status().size(), wanted.membership().size());
        Stream<VolumeMark> running = shape.runningMembers().stream()
                .flatMap(member -> Stream.ofNullable(observed.claims().get(member.claim()))
                        .filter(VolumeSizePlan::isBound)
                        .filter(claim -> isRecorded || !new VolumeGoal(observed).isReturning(claim))
                        .map(claim -> {
                            // An empty member may be ready while the groups of its earlier volume have no quorum.
                            boolean serves = placed.contains(member.pod())
                                    && observed.isReady(member.host())
                                    && observed.hasAllLeaders();
                            return of(claim, state(claim, serves, change.step()), wanted, member.cell() == 0);
                        }));
        // An unbound PVC counts too, because a reattached volume may be reserved for it.
        Stream<VolumeMark> former = observed.volumes().formerClaims().stream()
                .filter(claim -> !placed.isEmpty() && !placed.contains(VolumeLabels.podOf(claim)))
                .filter(claim -> isOf(pool, claim))
                .map(claim -> of(claim, State.Superseded, wanted, false));
        return Stream.concat(running, former).filter(VolumeMark::isMissing).toList();
    }

    /** A PVC without an ID is the pool's own if it is younger, as after a user has scaled a StatefulSet up. */
    private static boolean isOf(StoragePool pool, PersistentVolumeClaim claim) {
        String poolId = VolumeLabels.get(claim, VolumeLabels.POOL_ID);
        return poolId == null
                ? claim.getSpec().getDataSourceRef() == null
                        && Instant.parse(claim.getMetadata().getCreationTimestamp())
                                .isAfter(Instant.parse(pool.getMetadata().getCreationTimestamp()))
                : poolId.equals(pool.getStatus().poolID);
    }

    private static State state(PersistentVolumeClaim claim, boolean serves, MemberChangePlan.Step step) {
        boolean isDiscarded = step instanceof MemberChangePlan.Discard discard
                        && discard.claim().equals(claim)
                || claim.isMarkedForDeletion() && VolumeLabels.hasState(claim, State.Superseded);
        if (isDiscarded) {
            return State.Superseded;
        }
        return serves || VolumeLabels.hasState(claim, State.InUse) ? State.InUse : State.Joining;
    }

    private static VolumeMark of(PersistentVolumeClaim claim, State state, PoolRecord pool, boolean hasRecord) {
        Map<String, String> labels = new TreeMap<>(claim.getMetadata().getLabels());
        labels.keySet().retainAll(Set.of(VolumeLabels.POOL, VolumeLabels.ZONE));
        labels.put(VolumeLabels.POOL_ID, pool.poolID());
        labels.put(VolumeLabels.MEMBER, VolumeLabels.podOf(claim));
        labels.put(VolumeLabels.STATE, state.name());
        Map<String, String> annotations = new TreeMap<>();
        annotations.put(
                VolumeLabels.REQUESTED_SIZE, VolumeLabels.requestedSize(claim).toString());
        if (hasRecord && PoolRecord.of(claim).filter(pool::hasContentOf).isEmpty()) {
            annotations.put(VolumeLabels.RECORD, pool.toJson());
        } else if (hasRecord) {
            annotations.put(
                    VolumeLabels.RECORD, claim.getMetadata().getAnnotations().get(VolumeLabels.RECORD));
        }
        return new VolumeMark(claim, labels, annotations);
    }

    private boolean isMissing() {
        return !claim.getMetadata().getLabels().entrySet().containsAll(labels.entrySet())
                || !claim.getMetadata().getAnnotations().entrySet().containsAll(annotations.entrySet());
    }

    /** Whether the mark holds for the live PVC. One from a lagging cache may name a volume that is being discarded. */
    public boolean appliesTo(PersistentVolumeClaim liveOrNull) {
        return liveOrNull != null
                && liveOrNull.getMetadata().getUid().equals(claim.getMetadata().getUid())
                && liveOrNull.isMarkedForDeletion() == claim.isMarkedForDeletion();
    }

    /** Selects all volumes that the member has had. */
    public Map<String, String> selector() {
        return Map.of(
                VolumeLabels.POOL_ID, labels.get(VolumeLabels.POOL_ID),
                VolumeLabels.MEMBER, labels.get(VolumeLabels.MEMBER));
    }

    /**
     * The patches of PersistentVolumes, starting with the PVC's own, if it has one. The member's earlier volumes are
     * superseded only when it serves from the new one, because until then they may have the last copy of its data.
     *
     * @param ofMember the volumes that {@link #selector} selects
     */
    public List<Patch> ofVolumes(List<PersistentVolume> ofMember) {
        String own = claim.getSpec().getVolumeName();
        List<PersistentVolume> earlier = ofMember.stream()
                .filter(volume -> !volume.getMetadata().getName().equals(own))
                .toList();
        int next = earlier.stream().mapToInt(VolumeLabels::generation).max().orElse(0) + 1;
        Map<String, String> all = new TreeMap<>(labels);
        all.put(VolumeLabels.GENERATION, Integer.toString(Math.max(next, VolumeLabels.generation(claim))));
        Stream<Patch> superseded = earlier.stream()
                .filter(any -> !State.Joining.name().equals(labels.get(VolumeLabels.STATE)))
                .filter(volume -> !VolumeLabels.hasState(volume, State.Superseded))
                .map(volume -> new Patch(
                        volume.getMetadata().getName(), Map.of(VolumeLabels.STATE, State.Superseded.name()), Map.of()));
        return Stream.concat(Stream.ofNullable(own).map(name -> new Patch(name, all, annotations)), superseded)
                .toList();
    }

    /** @param ofVolumes empty if the operator may not label PersistentVolumes */
    public Patch ofClaim(List<Patch> ofVolumes) {
        return new Patch(
                claim.getMetadata().getName(),
                ofVolumes.stream()
                        .filter(patch -> patch.name().equals(claim.getSpec().getVolumeName()))
                        .map(Patch::labels)
                        .findFirst()
                        .orElse(labels),
                annotations);
    }
}
