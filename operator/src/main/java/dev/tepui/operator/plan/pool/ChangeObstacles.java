package dev.tepui.operator.plan.pool;

import dev.tepui.admin.text.Shell;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.DataVolume;
import dev.tepui.operator.observe.MemberPod;
import dev.tepui.operator.observe.MissingVolumes;
import dev.tepui.operator.observe.ObservedPool;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes what a change of members waits for, and what a user can do about it. Pure. */
record ChangeObstacles(ObservedPool observed, ReplacementRequests requests, ChangeSafety safety, Instant now) {
    static final String AWAITING_LEADERS = "Waiting for the leaders of all groups to confirm their members.";

    /** Kubernetes sets it on a PVC once a provisioner has to create the volume. */
    private static final String PROVISIONER = "volume.kubernetes.io/storage-provisioner";

    /** The taints and resources in the scheduler's message, which can have any name. */
    private static final Pattern NAMES = Pattern.compile("\\{[^}]*}|Insufficient \\S+");

    /** The scheduler's reasons for a pod whose volume cannot be provided. */
    private static final Pattern ABOUT_VOLUMES = Pattern.compile("(?i)volume|storage");

    static String confirmation(int copies) {
        return "annotate this StoragePool with " + Annotations.CONFIRM_COPIES + "=" + copies + ".";
    }

    Optional<String> missingConfirmation() {
        int present = PoolShape.of(observed.pool()).zones().size();
        int copies = observed.pool().getSpec().zones.size();
        return copies >= present || Annotations.confirmsCopies(observed.pool(), copies)
                ? Optional.empty()
                : Optional.of("spec.zones reduces the copies of the data from " + present + " to " + copies
                        + ". To confirm, " + confirmation(copies));
    }

    Optional<String> notStarted(List<Member> arriving) {
        List<Member> missing =
                arriving.stream().filter(member -> !safety.hasStarted(member)).toList();
        return waitingFor(missing, "start").map(message -> message + roomAdvice(missing));
    }

    /** A drained node can have several members, which must not wait for each other. */
    Optional<String> unhealthy(Stream<Member> members) {
        Stream<Member> unhealthy =
                members.filter(member -> !safety.isHealthy(member) && !requests.include(member, observed));
        return waitingFor(unhealthy.toList(), "be ready");
    }

    /** A rollout has not counted on the arriving members, which may restart at the same time. */
    Optional<String> restarting(Stream<Member> staying) {
        Stream<Member> released = staying.filter(member -> safety.isHealthy(member) && safety.mayRestart(member));
        return waitingFor(released.toList(), "restart");
    }

    private Optional<String> waitingFor(List<Member> members, String action) {
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of("Waiting for " + podsOf(members) + " to " + action + "." + troubles());
    }

    /** Fewer copies help only if the stand-in lacks a node. Without a volume for it, the member would get none. */
    boolean lacksNodeForStandIn() {
        String name = Member.podOf(PoolShape.of(observed.pool()).standInHost());
        MemberPod standIn = observed.pods().get(name);
        return standIn != null && standIn.homeless() && !lacksVolume(name);
    }

    private String roomAdvice(List<Member> missing) {
        PoolShape shape = PoolShape.of(observed.pool());
        int copies = shape.zones().size() - 1;
        return copies > 0
                        && missing.stream().map(Member::host).anyMatch(shape.standInHost()::equals)
                        && lacksNodeForStandIn()
                ? " If the cluster has no room for it, and you accept " + copies + " copies meanwhile, "
                        + confirmation(copies)
                : "";
    }

    /**
     * The PVC shows whether it has a volume or waits for a provisioner. Otherwise it looks the same without a node as
     * without a static volume or a class, and only the scheduler knows which is missing.
     */
    private boolean lacksVolume(String name) {
        MemberPod pod = observed.pods().get(name);
        Optional<PersistentVolumeClaim> claim = Optional.ofNullable(
                        observed.claims().get(VolumeLabels.claimOf(name)))
                .filter(found -> !found.isMarkedForDeletion() && !new VolumeGoal(observed).isOutdated(found));
        if (!pod.homeless() || claim.flatMap(DataVolume::capacityOf).isPresent()) {
            return false;
        }
        return claim.filter(found -> found.getMetadata().getAnnotations().containsKey(PROVISIONER))
                        .isPresent()
                || pod.trouble()
                        .map(sentence -> NAMES.matcher(sentence.substring(sentence.indexOf(' ')))
                                .replaceAll(""))
                        .filter(ABOUT_VOLUMES.asPredicate())
                        .isPresent();
    }

    /** A sentence after a space, if another change would hide that a change of zones is not confirmed. */
    String unconfirmedZones(String message) {
        return missingConfirmation()
                .filter(text -> !message.contains(text))
                .map(text -> " " + text)
                .orElse("");
    }

    /** A sentence after a space, if a replacement is stuck in a zone that the user wants to remove. */
    String leavingZone(PoolShape shape) {
        return shape.replaced()
                .filter(member ->
                        !PoolShape.namesOf(observed.pool().getSpec().zones).contains(member.zone()))
                .filter(member -> !observed.respondingHosts().contains(shape.standInHost()))
                .map(member -> " The zone " + member.zone() + " can be removed only after this replacement. If the"
                        + " zone is lost, give other nodes its labels.")
                .orElse("");
    }

    /** Sentences about pods and volumes, each after a space. */
    String troubles() {
        List<String> sentences = new ArrayList<>(observed.troubles());
        sentences.addAll(stuckPods(observed.pods().keySet()));
        List<String> pending = MissingVolumes.of(observed);
        if (!pending.isEmpty() && observed.pods().keySet().stream().anyMatch(this::lacksVolume)) {
            new VolumeGoal(observed).shortage(0).ifPresent(sentences::add);
            sentences.addAll(pending);
            sentences.add("Check that the class exists and has a volume in each of these zones, or revert the change.");
        }
        return sentences.stream().map(sentence -> " " + sentence).collect(Collectors.joining());
    }

    /** Only a user can know that the processes of an unreachable node have stopped. */
    List<String> stuckPods(Collection<String> names) {
        return names.stream()
                .filter(name -> observed.pods().containsKey(name)
                        && observed.pods().get(name).isStuck(now))
                .sorted()
                .map(name -> name + " is still terminating on the node "
                        + observed.pods().get(name).node()
                        + ". If that node is powered off, delete the Node or run: "
                        + Shell.command(
                                "kubectl delete pod --force --namespace",
                                observed.pool().getMetadata().getNamespace(),
                                name)
                        + ".")
                .toList();
    }

    static String podsOf(List<Member> members) {
        return NameList.of(members.stream().map(Member::pod).toList());
    }
}
