package dev.tepui.operator.plan.pool;

import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.crd.v1alpha1.PoolStorageStatus;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.crd.volume.VolumeLabels.State;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.DataVolume;
import dev.tepui.operator.observe.MemberRoom;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.VolumeSupply;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which volumes the spec requires to be replaced. Only an edit of the spec counts, because volumes also differ
 * from it after an automatic expansion, or after a restore into another cluster.
 */
record VolumeGoal(ObservedPool observed) {
    /** A smaller volume must leave room for Raft snapshots and compactions. */
    private static final int USED_PERCENT_MAX = 60;

    /** The copies of a replacement in progress must not abort it. */
    private static final int USED_PERCENT_MAX_WHILE_COPYING = 85;

    boolean isOutdated(PersistentVolumeClaim claim) {
        return changesClass() && !hasClass(claim) || isLarger(claim) && shrinks();
    }

    boolean shrinks() {
        return isSizeDecreased() && fits();
    }

    /** Whether the pool still wants what a PVC requests. A decreased size withdraws an unfinished expansion. */
    boolean keepsRequest(PersistentVolumeClaim claim) {
        return !isSizeBelowRecord()
                && Optional.ofNullable(observed.pool().getStatus())
                        .map(status -> status.storage)
                        .map(PoolStorageStatus::size)
                        .filter(wanted -> VolumeSizePlan.isLess(wanted, VolumeLabels.requestedSize(claim)))
                        .isEmpty();
    }

    /** An expansion waits for the record of its size, without which a revert would not count as an edit. */
    boolean isIncreaseUnrecorded() {
        return recorded()
                .map(PoolMembership::size)
                .filter(size -> VolumeSizePlan.isLess(size, spec().size()))
                .isPresent();
    }

    /** Why the volumes do not get the size in the spec. */
    Optional<String> obstacle() {
        return isSizeDecreased() && !fits() && holdsForAny(this::isLarger)
                ? Optional.of("The volumes cannot shrink to " + spec().size()
                        + ", because a member's data would fill more than " + USED_PERCENT_MAX
                        + "% of that. Set spec.storage.size to " + appliedSize() + " again, or delete data.")
                : Optional.empty();
    }

    /** Null during a change, so that a reverted change also replaces the volumes that it has created. */
    String appliedClass() {
        return isClassPending() ? null : spec().storageClassName();
    }

    /** The class before the change in progress; null if there is none. */
    String formerClass() {
        return isClassPending()
                ? recorded()
                        .map(PoolMembership::formerStorageClassName)
                        .or(() -> observed.claims().values().stream()
                                .filter(claim -> !hasClass(claim) && !DataVolume.isEmpty(claim))
                                .map(observed.volumes()::classOf)
                                .findFirst())
                        .orElse(null)
                : null;
    }

    /** Whether a new class may not exist, because the operator cannot read it and no member has it yet. */
    boolean isClassUnverified() {
        return changesClass()
                && !observed.volumes().supply().isKnown()
                && PoolShape.of(observed.pool()).members().stream()
                        .map(member -> observed.claims().get(member.claim()))
                        .noneMatch(claim -> claim != null && hasClass(claim) && !DataVolume.isEmpty(claim));
    }

    /** Why the class cannot give each member that lacks it a volume, and this many further ones. */
    Optional<String> shortage(int further) {
        VolumeSupply supply = observed.volumes().supply();
        long lacking = PoolShape.of(observed.pool()).members().stream()
                .map(member -> observed.claims().get(member.claim()))
                .filter(claim -> claim == null || !hasClass(claim) || DataVolume.isEmpty(claim))
                .count();
        if (!changesClass() || lacking == 0 || supply.available() >= lacking + further) {
            return Optional.empty();
        }
        return Optional.of(
                supply.classExists() || supply.available() > 0
                        ? "The storage class \"" + wantedClass() + "\" has " + supply.available()
                                + " available volumes, and the change needs " + (lacking + further)
                                + ". Add volumes, or revert the change."
                        : "The storage class \"" + wantedClass() + "\" does not exist. Correct"
                                + " spec.storage.storageClassName, or create the class.");
    }

    Quantity appliedSize() {
        return isSizeDecreased() ? recordedSize().orElseThrow() : spec().size();
    }

    /** Whether a StatefulSet creates PVCs of the class that a replacement needs. */
    boolean providesClass(StatefulSet set) {
        return namesClass(set, wantedClass());
    }

    /** Whether a StatefulSet can stay as it is, unless one of its members is replaced. */
    boolean hasClass(StatefulSet set) {
        return providesClass(set) || namesClass(set, spec().storageClassName());
    }

    private static boolean namesClass(StatefulSet set, String nameOrNull) {
        return set.getSpec().getVolumeClaimTemplates().stream()
                .allMatch(template ->
                        Objects.equals(nameOrNull, template.getSpec().getStorageClassName()));
    }

    private boolean hasClass(PersistentVolumeClaim claim) {
        return observed.volumes().classOf(claim).equals(wantedClass());
    }

    private String wantedClass() {
        return Optional.ofNullable(spec().storageClassName())
                .or(() -> recorded().map(PoolMembership::formerStorageClassName))
                .orElse(null);
    }

    private boolean changesClass() {
        String wanted = wantedClass();
        return wanted != null
                && recorded()
                        .filter(state -> !wanted.equals(state.storageClassName())
                                || !returning().allMatch(this::hasClass))
                        .isPresent();
    }

    /**
     * A change lasts until its volumes exist, and no StatefulSet could create one of another class. Without quorum, the
     * volumes may be empty substitutes for deleted PVCs, which a user is about to reattach.
     */
    private boolean isClassPending() {
        PoolShape shape = PoolShape.of(observed.pool());
        return changesClass()
                && !(observed.hasAllLeaders()
                        && holdsForAll(claim -> hasClass(claim) && !DataVolume.isEmpty(claim))
                        && shape.runningZones().stream()
                                .map(zone -> observed.statefulSet(zone.name()))
                                .allMatch(set -> set.isPresent() && hasClass(set.get())));
    }

    /**
     * Whether a PVC may have missed a change, because its member did not run. A member that stopped before it joined
     * the pool leaves a PVC without labels.
     */
    boolean isReturning(PersistentVolumeClaim claim) {
        return VolumeLabels.hasState(claim, State.Superseded)
                || VolumeLabels.get(claim, VolumeLabels.STATE) == null
                        && observed.placement().isPresent()
                        && observed.placedHosts().stream()
                                .map(Member::podOf)
                                .noneMatch(VolumeLabels.podOf(claim)::equals);
    }

    private Stream<PersistentVolumeClaim> returning() {
        return observed.claims().values().stream().filter(this::isReturning);
    }

    private Optional<Quantity> recordedSize() {
        Stream<Quantity> missed = spec().growth() == null && holdsForAny(claim -> !isLarger(claim))
                ? returning().map(VolumeSizePlan::granted)
                : Stream.empty();
        return Stream.concat(recorded().map(PoolMembership::size).stream(), missed)
                .max(Comparator.naturalOrder());
    }

    private boolean holdsForAny(Predicate<PersistentVolumeClaim> test) {
        return observed.claims().values().stream().anyMatch(test);
    }

    private boolean isSizeDecreased() {
        return isSizeBelowRecord() && !holdsForAll(claim -> !isLarger(claim) && !mayBecomeLarger(claim));
    }

    private boolean isSizeBelowRecord() {
        return recordedSize()
                .filter(applied -> VolumeSizePlan.isLess(spec().size(), applied))
                .isPresent();
    }

    private boolean isLarger(PersistentVolumeClaim claim) {
        return VolumeSizePlan.isLess(spec().size(), VolumeSizePlan.granted(claim));
    }

    /** A failed expansion may still succeed. Volumes that expand automatically may exceed the spec anyway. */
    private boolean mayBecomeLarger(PersistentVolumeClaim claim) {
        return spec().growth() == null && VolumeSizePlan.isLess(spec().size(), VolumeLabels.requestedSize(claim));
    }

    /** A PVC that is missing may be recreated from an outdated template. */
    private boolean holdsForAll(Predicate<PersistentVolumeClaim> test) {
        return Member.of(observed.pool()).stream()
                .map(member -> observed.claims().get(member.claim()))
                .allMatch(claim -> claim != null && test.test(claim));
    }

    private boolean fits() {
        int percent = PoolShape.of(observed.pool()).isChanging() ? USED_PERCENT_MAX_WHILE_COPYING : USED_PERCENT_MAX;
        double limit = spec().size().getNumericalAmount().doubleValue() * percent / 100;
        return observed.statuses().stream().allMatch(member -> new MemberRoom(observed, member).neededBytes() <= limit);
    }

    private Optional<PoolMembership> recorded() {
        return observed.lastMembership();
    }

    private PoolStorage spec() {
        return observed.pool().getSpec().storage;
    }
}
