package dev.tepui.operator.plan.pool;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.desired.ImmutableFields;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.DataVolume;
import dev.tepui.operator.observe.ObservedBootstrap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The plan for a pool whose zones, storage class, region or group count were corrected before bootstrap. Until then
 * these fields may change, and the existing StatefulSets and volumes are recreated.
 *
 * <p>This deletes volumes, so they must be known to be empty:
 *
 * <ol>
 *   <li>The pool has never been bootstrapped.
 *   <li>Every member reports that it is not bootstrapped, which means that its directory is empty. A bootstrapped
 *       member has volumes of an earlier pool, and then nothing is changed.
 *   <li>The operator waits for a member that does not respond, unless its PVC never had a volume and has no data
 *       source, or the PVC has been deleted. Otherwise it would wait forever for a member that cannot start.
 *   <li>If the PVC of such a member is older than the StoragePool, it belongs to an earlier pool. It is kept, and only
 *       the StatefulSet is recreated.
 * </ol>
 *
 * <p>Only the operator bootstraps a pool, so the members' reports stay true. Unbound PVCs of an earlier pool that would
 * wait for a nonexistent storage class are deleted before the members start.
 */
public sealed interface BootstrapCorrection {
    /** The status message while objects are being recreated. */
    String REMADE = "Members are being recreated to match the spec.";

    /** No correction: everything matches the spec, or holds data. */
    record None() implements BootstrapCorrection {}

    /** Delete these objects, so that they are recreated. */
    record Remake(List<PersistentVolumeClaim> claims, List<StatefulSet> statefulSets) implements BootstrapCorrection {}

    /** The correction must wait; the message gives the reason. */
    record Waiting(String message) implements BootstrapCorrection {}

    static BootstrapCorrection decide(ObservedBootstrap observed) {
        boolean holdsData = observed.members().values().stream()
                .anyMatch(response -> response instanceof NodeResponse.Ok<NodeStatus> ok
                        && ok.value().formed());
        if (holdsData) {
            return new None();
        }
        List<StatefulSet> unsuitable = observed.statefulSets().stream()
                .filter(set -> !matchesSpec(set, observed.pool()))
                .toList();
        return unsuitable.isEmpty() ? leftoverClaims(observed) : remake(unsuitable, observed);
    }

    private static BootstrapCorrection remake(List<StatefulSet> unsuitable, ObservedBootstrap observed) {
        List<PersistentVolumeClaim> claims = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        for (StatefulSet set : unsuitable) {
            if (isTerminating(set)) {
                return new Waiting(REMADE);
            }
            for (String name : claimsOf(set)) {
                PersistentVolumeClaim claim = observed.claims().get(name);
                if (claim == null) {
                    continue;
                }
                boolean responds = observed.members().get(name) instanceof NodeResponse.Ok<NodeStatus>;
                if (responds || DataVolume.isEmpty(claim) || isTerminating(claim)) {
                    claims.add(claim);
                } else if (!isOlder(claim, observed.pool())) {
                    silent.add(name);
                }
            }
        }
        return silent.isEmpty()
                ? new Remake(List.copyOf(claims), unsuitable)
                : new Waiting("Members must be recreated to match the spec. To keep the data on their volumes, delete"
                        + " their StatefulSets. Otherwise the operator waits until you delete these"
                        + " PersistentVolumeClaims, or until their members report that they are empty: "
                        + String.join(", ", silent) + ".");
    }

    /** Handles leftover PVCs of members whose StatefulSet does not exist yet. */
    private static BootstrapCorrection leftoverClaims(ObservedBootstrap observed) {
        PoolNames names = PoolNames.of(observed.pool());
        List<String> sets = observed.statefulSets().stream()
                .map(set -> set.getMetadata().getName())
                .toList();
        List<PersistentVolumeClaim> left = Member.of(observed.pool()).stream()
                .filter(member -> !sets.contains(names.statefulSet(member.zone())))
                .map(member -> observed.claims().get(member.claim()))
                .filter(Objects::nonNull)
                .toList();
        String wanted = observed.pool().getSpec().storage.storageClassName();
        List<PersistentVolumeClaim> delete = left.stream()
                .filter(claim -> !isTerminating(claim) && DataVolume.isEmpty(claim))
                .filter(claim ->
                        wanted != null && !wanted.equals(claim.getSpec().getStorageClassName()))
                .toList();
        if (!delete.isEmpty()) {
            return new Remake(delete, List.of());
        }
        return left.stream().anyMatch(BootstrapCorrection::isTerminating)
                ? new Waiting("Members start when their previous volumes have been deleted.")
                : new None();
    }

    /** Whether a StatefulSet matches the spec. One without the fingerprint annotation is assumed to match. */
    static boolean matchesSpec(StatefulSet set, StoragePool pool) {
        Map<String, String> annotations = set.getMetadata().getAnnotations();
        String madeFor = annotations == null ? null : annotations.get(Annotations.FIXED_FINGERPRINT);
        Optional<PoolZone> zone = pool.getSpec().zones.stream()
                .filter(wanted -> PoolNames.of(pool)
                        .statefulSet(wanted.name())
                        .equals(set.getMetadata().getName()))
                .findFirst();
        return !isTerminating(set)
                && zone.filter(wanted -> madeFor == null || madeFor.equals(ImmutableFields.fingerprint(pool, wanted)))
                        .isPresent();
    }

    private static boolean isOlder(PersistentVolumeClaim claim, StoragePool pool) {
        String created = claim.getMetadata().getCreationTimestamp();
        return created != null
                && Instant.parse(created)
                        .isBefore(Instant.parse(pool.getMetadata().getCreationTimestamp()));
    }

    private static boolean isTerminating(HasMetadata object) {
        return object.getMetadata().getDeletionTimestamp() != null;
    }

    private static List<String> claimsOf(StatefulSet set) {
        return IntStream.range(0, set.getSpec().getReplicas())
                .mapToObj(ordinal ->
                        PoolNames.DATA_VOLUME + "-" + set.getMetadata().getName() + "-" + ordinal)
                .toList();
    }
}
