package dev.tepui.operator.plan.pool;

import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolMembership.Request;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.ObservedPool;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The replacements that the annotation requests. Each entry refers to the PVC that the member had when the entry
 * appeared, so it can stay in a manifest.
 *
 * @param unknown the pods of unfinished entries that are no members
 */
record ReplacementRequests(List<Request> all, List<String> unknown) {
    static ReplacementRequests of(ObservedPool observed) {
        PoolShape shape = PoolShape.of(observed.pool());
        List<Request> recorded =
                observed.lastMembership().map(PoolMembership::requests).orElse(List.of());
        List<Request> all = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        for (String entry : Annotations.replacedMembers(observed.pool())) {
            Request before = recorded.stream()
                    .filter(request -> request.entry().equals(entry))
                    .findFirst()
                    .orElse(new Request(entry, null, false));
            Optional<Member> member = shape.members().stream()
                    .filter(each -> each.pod().equals(Request.podOf(entry)))
                    .findFirst();
            all.add(member.map(found -> update(before, found, observed, shape)).orElse(before));
            if (member.isEmpty() && !before.finished()) {
                unknown.add(Request.podOf(entry));
            }
        }
        return new ReplacementRequests(all, unknown);
    }

    private static Request update(Request before, Member member, ObservedPool observed, PoolShape shape) {
        PersistentVolumeClaim claim = observed.claims().get(member.claim());
        if (before.finished() || claim == null) {
            return before;
        }
        String present = claim.getMetadata().getUid();
        String replaced = Objects.requireNonNullElse(before.claimUID(), present);
        boolean serves = observed.isReady(member.host()) && !member.pod().equals(shape.replacing());
        return new Request(before.entry(), replaced, serves && !replaced.equals(present));
    }

    boolean include(Member member, ObservedPool observed) {
        PersistentVolumeClaim claim = observed.claims().get(member.claim());
        return claim != null
                && all.stream().anyMatch(request -> claim.getMetadata().getUid().equals(request.claimUID()));
    }

    Optional<String> obstacle() {
        return unknown.isEmpty()
                ? Optional.empty()
                : Optional.of("The annotation " + Annotations.REPLACE_MEMBERS
                        + " names pods that are not members of this pool: " + NameList.of(unknown)
                        + ". Correct or remove it.");
    }
}
