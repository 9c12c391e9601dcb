package dev.tepui.operator.plan;

import dev.tepui.admin.NodeStatus.Placement;
import dev.tepui.admin.PoolMembers;
import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.MemberChangePlan.Blocked;
import dev.tepui.operator.plan.MemberChangePlan.Discard;
import dev.tepui.operator.plan.MemberChangePlan.Move;
import dev.tepui.operator.plan.MemberChangePlan.Recreate;
import dev.tepui.operator.plan.MemberChangePlan.Remove;
import dev.tepui.operator.plan.MemberChangePlan.Step;
import dev.tepui.operator.plan.MemberChangePlan.Stop;
import dev.tepui.operator.plan.MemberChangePlan.Wait;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides the next step of a change of members. The status names two member lists, and the spec decides in every
 * reconciliation which of them the pool should have. A reverted edit and a new operator therefore need no steps of
 * their own. Pure.
 */
final class MemberChangePlanner {
    private static final String AWAITING_LEADERS = "Waiting for the leaders of all groups to confirm their members.";

    private final ObservedPool observed;
    private final StoragePool pool;
    private final PoolShape shape;
    private final CellScalingPlan scaling;
    private final Quantity volumeSize;
    private final VolumeGoal volumes;
    private final ReplacementRequests requests;
    private final ChangeSafety safety;

    MemberChangePlanner(ObservedPool observed, CellScalingPlan scaling, Quantity volumeSize) {
        this.observed = observed;
        this.scaling = scaling;
        this.volumeSize = volumeSize;
        pool = observed.pool();
        shape = PoolShape.of(pool);
        volumes = new VolumeGoal(observed);
        requests = ReplacementRequests.of(observed);
        safety = new ChangeSafety(observed);
    }

    MemberChangePlan decide(BootstrapPlan formation) {
        if (!Member.areBootstrapped(pool)) {
            return formation instanceof BootstrapPlan.Formed ? waiting(null) : MemberChangePlan.NONE;
        }
        Optional<Placement> placement =
                safety.currentPlacement().filter(any -> formation instanceof BootstrapPlan.Formed);
        if (placement.isEmpty()) {
            boolean isPending = shape.isChanging()
                    || !hasZonesOfSpec(shape.zones())
                    || !outdatedMembers().isEmpty();
            return waiting(isPending && !Member.areHibernated(pool) ? AWAITING_LEADERS : null);
        }
        if (shape.isChanging()) {
            return proceed(placement.get());
        }
        return unrecordedChange(placement.get())
                .map(this::start)
                .or(this::cleanUp)
                .orElseGet(this::begin);
    }

    /** The status may have been lost, or a request may have taken effect after its timeout. */
    private Optional<PoolShape> unrecordedChange(Placement placement) {
        String former = placement.change() == null
                ? placement.members()
                : placement.change().former();
        for (String list : List.of(placement.members(), former)) {
            List<String> zones = Member.zonesIn(list);
            List<String> hosts = Member.hostsIn(list);
            if (!zones.equals(PoolShape.namesOf(shape.zones()))) {
                // The volumes bind these members to their nodes.
                return Optional.of(shape.changingTo(
                        zones.stream().map(name -> new PoolZone(name, Map.of())).toList()));
            }
            if (hosts.contains(shape.standInHost())) {
                List<Member> members =
                        shape.withCells(hosts.size() / zones.size()).members();
                return Optional.of(shape.withStandInFor(members.get(hosts.indexOf(shape.standInHost()))));
            }
        }
        return Optional.empty();
    }

    private Optional<MemberChangePlan> cleanUp() {
        SortedMap<String, StatefulSet> surplus = new TreeMap<>(observed.statefulSets());
        shape.zones().forEach(zone -> surplus.remove(shape.names().statefulSet(zone.name())));
        return surplus.values().stream().findFirst().map(set -> {
            if (!safety.areOnlyVoters(shape.members())) {
                return waiting(AWAITING_LEADERS);
            }
            boolean hasPods = set.getStatus() != null
                    && Objects.requireNonNullElse(set.getStatus().getReplicas(), 0) > 0;
            Step step = set.getSpec().getReplicas() > 0 ? new Stop(set) : hasPods ? new Wait() : new Remove(set);
            return plan(
                    shape, step, "Removing the StatefulSet " + set.getMetadata().getName() + ".");
        });
    }

    private MemberChangePlan begin() {
        if (!hasZonesOfSpec(shape.zones()) && missingConfirmation().isEmpty() && !needsReplacementFirst()) {
            return tryStart(shape.changingTo(pool.getSpec().getZones()));
        }
        Optional<Member> next = outdatedMembers().stream()
                .min(Comparator.comparing(safety::isHealthy).thenComparing(member -> !isRequested(member)));
        if (next.isPresent()) {
            return beginReplacement(next.get());
        }
        return missingConfirmation()
                .or(requests::obstacle)
                .or(volumes::obstacle)
                .map(obstacle -> plan(shape, new Blocked(), obstacle))
                .or(() -> observed.statefulSets().values().stream()
                        .filter(set -> hasOtherClass(set) && !safety.hasPendingRestarts())
                        .findFirst()
                        .map(this::recreate))
                .orElseGet(() -> waiting(null));
    }

    /** A change of zones must not count on a member that stays, but is down until it has been replaced. */
    private boolean needsReplacementFirst() {
        List<Member> unhealthy = shape.members().stream()
                .filter(member -> !safety.isHealthy(member))
                .toList();
        return unhealthy.stream().allMatch(this::isRequested)
                && unhealthy.stream()
                        .anyMatch(shape.changingTo(pool.getSpec().getZones()).nextMembers()::contains);
    }

    private Optional<String> missingConfirmation() {
        int copies = pool.getSpec().getZones().size();
        return copies >= shape.zones().size() || Annotations.confirmsCopies(pool, copies)
                ? Optional.empty()
                : Optional.of("spec.zones reduces the copies of the data from "
                        + shape.zones().size() + " to " + copies + ". To confirm, " + confirmation(copies));
    }

    private static String confirmation(int copies) {
        return "annotate this StoragePool with " + Annotations.CONFIRM_COPIES + "=" + copies + ".";
    }

    private MemberChangePlan beginReplacement(Member member) {
        if (!isRequested(member) && safety.hasPendingRestarts()) {
            return waiting("The volumes are replaced after the rolling restart.");
        }
        if (replacesInPlace()) {
            return awaitHealth(shape.members().stream().filter(other -> !other.equals(member)))
                    .orElseGet(() -> safety.keepsCopiesWithout(
                                    member, shape.zones().size() - 1)
                            ? discard(member)
                            : waiting("Waiting until the groups of " + member.pod() + " have all other copies."));
        }
        return PoolShape.namesOf(shape.zones()).contains(PoolShape.STAND_IN)
                ? plan(shape, new Blocked(), "To replace members, rename the zone " + PoolShape.STAND_IN + ".")
                : tryStart(shape.withStandInFor(member));
    }

    private boolean replacesInPlace() {
        return shape.zones().size() > 1
                && Annotations.confirmsCopies(pool, shape.zones().size() - 1);
    }

    private MemberChangePlan tryStart(PoolShape changing) {
        if (!Member.supportChanges(pool)) {
            return waiting("Zones and members can change when all members of the pool have been upgraded.");
        }
        if (!scaling.isDone(pool) || scaling.cells() != shape.cells()) {
            return waiting("The members change after the pool has finished scaling.");
        }
        return awaitHealth(shape.members().stream().filter(changing.nextMembers()::contains))
                .orElseGet(() -> start(changing));
    }

    private MemberChangePlan start(PoolShape changing) {
        return plan(changing, new Wait(), "Starting the change.");
    }

    private MemberChangePlan proceed(Placement placement) {
        boolean goesOn = shape.replaced()
                .map(member -> needsStandIn(member, placement))
                .orElseGet(() -> hasZonesOfSpec(shape.nextZones()));
        if (goesOn
                && shape.replacing() == null
                && !shape.nextZones().equals(pool.getSpec().getZones())) {
            // The selector of a new zone has been corrected.
            return start(shape.changingTo(pool.getSpec().getZones()));
        }
        List<Member> goal = goesOn ? shape.nextMembers() : shape.members();
        List<Member> former = goesOn ? shape.members() : shape.nextMembers();
        List<Member> arriving =
                goal.stream().filter(member -> !former.contains(member)).toList();
        if (!Member.list(goal).equals(placement.members())) {
            Move move = new Move(new PoolMembers(Member.list(goal), placement.cells(), Member.list(former)));
            return awaitStart(arriving)
                    .or(() -> awaitHealth(goal.stream().filter(former::contains)))
                    .filter(obstacle -> placement.change() == null)
                    .orElseGet(() -> plan(shape, move, "Requesting the move of the replication groups."));
        }
        if (placement.change() != null) {
            return waiting("Moving the replicas" + (arriving.isEmpty() ? "" : " to " + podsOf(arriving))
                    + "; groups left: " + placement.change().groupsLeft() + "." + troubles());
        }
        return safety.areOnlyVoters(goal) ? finish(goesOn, goal) : waiting(AWAITING_LEADERS);
    }

    /** A stand-in that holds nothing is discarded if it has become unnecessary or has the wrong class. */
    private boolean needsStandIn(Member member, Placement placement) {
        if (observed.isUnplaced(shape.standInHost())) {
            return isOutdated(member)
                    && !replacesInPlace()
                    && statefulSet(PoolShape.STAND_IN)
                            .filter(this::hasOtherClass)
                            .isEmpty();
        }
        boolean isDiscarding = placement.change() == null
                && claim(member)
                        .filter(PersistentVolumeClaim::isMarkedForDeletion)
                        .isPresent();
        return isOutdated(member) || isDiscarding;
    }

    /** Members that have left the placement still forward requests, so they run until the others serve clients. */
    private MemberChangePlan finish(boolean goesOn, List<Member> goal) {
        if (goesOn) {
            return awaitHealth(goal.stream())
                    .orElseGet(() -> shape.replaced().map(this::discard).orElseGet(() -> settle(shape.nextZones())));
        }
        return goal.stream().anyMatch(safety::isHealthy)
                ? settle(shape.zones())
                : waiting("Waiting for a member to be ready.");
    }

    private MemberChangePlan settle(List<PoolZone> zones) {
        return plan(shape.settledIn(zones), new Wait(), "Finishing the change.");
    }

    private MemberChangePlan discard(Member member) {
        Optional<StatefulSet> zone = statefulSet(member.zone()).filter(set -> !set.isMarkedForDeletion());
        if (zone.isEmpty()) {
            return waiting("Waiting for the StatefulSet of " + member.pod() + ".");
        }
        boolean hasOtherSize = zone.get().getSpec().getVolumeClaimTemplates().stream()
                .anyMatch(template -> VolumeSizePlan.requested(template).compareTo(volumeSize) != 0);
        return hasOtherSize || hasOtherClass(zone.get())
                ? recreate(zone.get())
                : plan(
                        shape,
                        new Discard(member, claim(member).orElseThrow()),
                        "Deleting the PVC " + member.claim() + ".");
    }

    private MemberChangePlan recreate(StatefulSet set) {
        return plan(
                shape,
                set.isMarkedForDeletion() ? new Wait() : new Recreate(set),
                "Updating the volume claim template of " + set.getMetadata().getName() + ".");
    }

    private Optional<MemberChangePlan> awaitStart(List<Member> arriving) {
        List<Member> missing =
                arriving.stream().filter(member -> !safety.hasStarted(member)).toList();
        int copies = shape.zones().size() - 1;
        String advice = copies > 0 && missing.stream().map(Member::host).anyMatch(shape.standInHost()::equals)
                ? " If the cluster has no room for it, and you accept " + copies + " copies meanwhile, "
                        + confirmation(copies)
                : "";
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(waiting("Waiting for " + podsOf(missing) + " to start." + troubles() + advice));
    }

    /** A drained node can have several members, which must not wait for each other. */
    private Optional<MemberChangePlan> awaitHealth(Stream<Member> members) {
        List<Member> unhealthy = members.filter(member -> !safety.isHealthy(member) && !isRequested(member))
                .toList();
        return unhealthy.isEmpty()
                ? Optional.empty()
                : Optional.of(waiting("Waiting for " + podsOf(unhealthy) + " to be ready." + troubles()));
    }

    private List<Member> outdatedMembers() {
        return shape.members().stream().filter(this::isOutdated).toList();
    }

    private boolean isOutdated(Member member) {
        return isRequested(member) || claim(member).filter(volumes::isOutdated).isPresent();
    }

    private boolean isRequested(Member member) {
        return claim(member).filter(requests::include).isPresent();
    }

    private boolean hasZonesOfSpec(List<PoolZone> zones) {
        return PoolShape.namesOf(zones).equals(PoolShape.namesOf(pool.getSpec().getZones()));
    }

    private boolean hasOtherClass(StatefulSet set) {
        return !set.getSpec().getVolumeClaimTemplates().stream().allMatch(volumes::hasClass);
    }

    private Optional<PersistentVolumeClaim> claim(Member member) {
        return Optional.ofNullable(observed.claims().get(member.claim()));
    }

    private Optional<StatefulSet> statefulSet(String zone) {
        return Optional.ofNullable(observed.statefulSets().get(shape.names().statefulSet(zone)));
    }

    private static String podsOf(List<Member> members) {
        return NameList.of(members.stream().map(Member::pod).toList());
    }

    private String troubles() {
        return observed.troubles().stream().map(trouble -> " " + trouble).collect(Collectors.joining());
    }

    private MemberChangePlan waiting(String messageOrNull) {
        return plan(shape, new Wait(), messageOrNull);
    }

    private MemberChangePlan plan(PoolShape next, Step step, String messageOrNull) {
        String message = messageOrNull == null ? null : subject(next) + messageOrNull;
        return new MemberChangePlan(
                new PoolMembership(
                        next.zones(),
                        next.nextZones(),
                        next.replacing(),
                        message,
                        volumes.appliedClass(),
                        volumes.appliedSize(),
                        requests.all()),
                step);
    }

    private String subject(PoolShape next) {
        if (next.replacing() != null) {
            long later = outdatedMembers().stream()
                    .filter(member -> !member.pod().equals(next.replacing()))
                    .count();
            return "Replacing " + next.replacing() + (later == 0 ? ". " : ", and then " + later + " more. ");
        }
        List<PoolZone> goal = hasZonesOfSpec(next.nextZones()) ? next.nextZones() : next.zones();
        return next.isChanging() ? "Changing to the zones " + String.join(", ", PoolShape.namesOf(goal)) + ". " : "";
    }
}
