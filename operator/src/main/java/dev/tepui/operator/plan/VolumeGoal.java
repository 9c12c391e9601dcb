package dev.tepui.operator.plan;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.ObservedPool;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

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

    /** Why the volumes do not get the size in the spec. */
    Optional<String> obstacle() {
        return isSizeDecreased() && !fits()
                ? Optional.of("The volumes cannot shrink to " + spec().size()
                        + ", because a member's data would fill more than " + USED_PERCENT_MAX
                        + "% of that. Set spec.storage.size to " + appliedSize() + " again, or delete data.")
                : Optional.empty();
    }

    /** Null during a change, so that a reverted change also replaces the volumes that it has created. */
    String appliedClass() {
        return changesClass() && !holdsForAll(this::hasClass) ? null : spec().storageClassName();
    }

    Quantity appliedSize() {
        return isSizeDecreased() ? recorded().orElseThrow().size() : spec().size();
    }

    boolean hasClass(PersistentVolumeClaim claim) {
        return Objects.equals(spec().storageClassName(), claim.getSpec().getStorageClassName());
    }

    private boolean changesClass() {
        String wanted = spec().storageClassName();
        return wanted != null
                && recorded()
                        .filter(state -> !wanted.equals(state.storageClassName()))
                        .isPresent();
    }

    private boolean isSizeDecreased() {
        return recorded()
                        .map(PoolMembership::size)
                        .filter(applied -> VolumeSizePlan.isLess(spec().size(), applied))
                        .isPresent()
                && !holdsForAll(claim -> !isLarger(claim));
    }

    private boolean isLarger(PersistentVolumeClaim claim) {
        return VolumeSizePlan.isLess(spec().size(), VolumeSizePlan.requested(claim));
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
        return observed.statuses().stream()
                .map(NodeStatus::disk)
                .allMatch(disk -> disk == null || disk.totalBytes() - disk.freeBytes() <= limit);
    }

    private Optional<PoolMembership> recorded() {
        return PoolShape.recorded(observed.pool());
    }

    private PoolStorage spec() {
        return observed.pool().getSpec().getStorage();
    }
}
