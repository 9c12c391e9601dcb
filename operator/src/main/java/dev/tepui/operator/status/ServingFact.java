package dev.tepui.operator.status;

import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.text.Shell;
import dev.tepui.crd.v1alpha1.PoolMembership.Phase;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.observe.MissingVolumes;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.pool.PoolPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes the Ready condition of a pool from the reports of its members. */
final class ServingFact {
    /** From the creation of a pool, so it includes pulling the image and provisioning the volumes. */
    private static final Duration BOOTSTRAP_MAX = Duration.ofMinutes(5);

    private ServingFact() {}

    /** The condition of a bootstrapped pool. */
    static Fact of(ObservedPool observed, PoolPlan plan) {
        // Any other member is starting or stopping. Empty if the pool does not report its members.
        Set<String> known = plan.scaling().known();
        if (observed.statuses().isEmpty()) {
            return withoutResponses(observed);
        }
        int groups = observed.replicationGroups();
        int led = observed.groupsWithLeader();
        if (led < groups) {
            return Fact.isFalse(
                    ConditionType.READY,
                    ConditionReason.GROUPS_WITHOUT_LEADER,
                    sentences(led + " of " + groups + " replication groups have a leader.", observed.troubles()));
        }
        if (!observed.catalogueHasLeader()) {
            return Fact.isFalse(
                    ConditionType.READY,
                    ConditionReason.GROUPS_WITHOUT_LEADER,
                    sentences("The catalogue has no leader.", observed.troubles()));
        }
        if (!observed.hasReadyMember()) {
            return withoutReadyMember(observed);
        }
        Optional<Fact> stalledDisks = ResourceFacts.notReadyForDisks(observed);
        if (stalledDisks.isPresent()) {
            return stalledDisks.get();
        }
        SortedSet<String> absent = new TreeSet<>(observed.unreachableHosts());
        observed.statuses().stream()
                .filter(node -> !node.ready())
                .map(NodeStatus::node)
                .forEach(absent::add);
        absent.removeIf(host -> !known.isEmpty() && known.stream().noneMatch(member -> matchesHost(host, member)));
        return absent.isEmpty()
                ? Fact.isTrue(ConditionType.READY, ConditionReason.SERVING, "All members are serving.")
                : Fact.isTrue(
                        ConditionType.READY,
                        ConditionReason.DEGRADED,
                        sentences(
                                "The pool is serving without " + String.join(", ", absent) + ".",
                                Stream.of(
                                                observed.troubles(),
                                                plan.repair().waiting(),
                                                replacementAdvice(observed, plan))
                                        .flatMap(List::stream)
                                        .toList()));
    }

    /** A drained node may return after a reboot, so only a user can decide to discard its local volumes. */
    private static List<String> replacementAdvice(ObservedPool observed, PoolPlan plan) {
        List<String> stranded = observed.unreachableMembers().stream()
                .filter(pod -> observed.pods().containsKey(pod)
                        && observed.pods().get(pod).homeless())
                .toList();
        PoolNames names = PoolNames.of(observed.pool());
        return stranded.isEmpty()
                        || plan.change().isInProgress()
                                && plan.change().status().phase() != Phase.Finishing
                        || !observed.lostVolumes().isEmpty()
                ? List.of()
                : List.of("If a volume is on a node that will not return, run: "
                        + Shell.command(
                                "kubectl tepui replace --namespace",
                                Stream.concat(Stream.of(names.namespace(), "--pool", names.name()), stranded.stream())
                                        .toArray(String[]::new)));
    }

    /** The first elections of a new pool belong to its bootstrap, and are no reason for a warning unless they last. */
    static Fact allowingFirstElection(Fact found, StoragePool pool, Instant now) {
        boolean isBootstrapping = mayBeElection(found)
                && pool.getStatus() != null
                && Conditions.factOf(pool.getStatus().conditions, ConditionType.READY)
                        .filter(before -> before.reason() == ConditionReason.FORMING)
                        .isPresent()
                && Instant.parse(pool.getMetadata().getCreationTimestamp())
                        .plus(BOOTSTRAP_MAX)
                        .isAfter(now);
        return isBootstrapping
                ? Fact.isFalse(
                        ConditionType.READY, ConditionReason.FORMING, "The members are electing their first leaders.")
                : found;
    }

    /** Whether a leader election causes this fact for a few seconds. */
    static boolean mayBeElection(Fact fact) {
        return fact.reason() == ConditionReason.GROUPS_WITHOUT_LEADER
                || fact.reason() == ConditionReason.MEMBERS_NOT_READY;
    }

    /** Leaders are not sufficient, because clients reach the pool only through ready members. */
    private static Fact withoutReadyMember(ObservedPool observed) {
        boolean mayServe = observed.unreachableMembers().stream()
                .map(observed.pods()::get)
                .anyMatch(pod -> pod != null && pod.ready());
        Stream<String> reasons = observed.statuses().stream()
                .filter(node -> node.notReady() != null && !node.notReady().isEmpty())
                .map(node -> node.node() + ": " + node.notReady().getFirst() + ".");
        return new Fact(
                ConditionType.READY,
                mayServe ? Fact.Truth.UNKNOWN : Fact.Truth.FALSE,
                ConditionReason.MEMBERS_NOT_READY,
                sentences(
                        "No member reports that it is ready.",
                        Stream.concat(reasons, observed.troubles().stream()).toList()));
    }

    /** A member is reported by its host name or by its pod name, which is a prefix of the host name. */
    private static boolean matchesHost(String name, String host) {
        return host.equals(name) || host.startsWith(name + ".");
    }

    /**
     * Ready pods that do not respond to the operator may still serve clients, so Ready is Unknown rather than False.
     */
    private static Fact withoutResponses(ObservedPool observed) {
        boolean podsReady = observed.statefulSets().values().stream()
                .anyMatch(zone -> zone.getStatus() != null
                        && zone.getStatus().getReadyReplicas() != null
                        && zone.getStatus().getReadyReplicas() > 0);
        return podsReady
                ? Fact.isUnknown(
                        ConditionType.READY, ConditionReason.POOL_UNREACHABLE, "No member responds to the operator.")
                : starting(observed);
    }

    static Fact starting(ObservedPool observed) {
        return Fact.isFalse(
                ConditionType.READY,
                ConditionReason.STARTING,
                sentences(
                        "Waiting for members to start.",
                        Stream.concat(observed.troubles().stream(), MissingVolumes.of(observed).stream())
                                .toList()));
    }

    private static String sentences(String first, List<String> others) {
        return Stream.concat(Stream.of(first), others.stream()).collect(Collectors.joining(" "));
    }
}
