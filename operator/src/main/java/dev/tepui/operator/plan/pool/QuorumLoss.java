package dev.tepui.operator.plan.pool;

import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.QuorumState.StalledReplica;
import dev.tepui.admin.RecoveryPlan;
import dev.tepui.admin.StoppedGroup;
import dev.tepui.operator.desired.Fingerprint;
import dev.tepui.operator.observe.MemberPod;
import dev.tepui.operator.observe.ObservedPool;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Replication groups that cannot elect a leader with the members that respond.
 *
 * @param survivors the most advanced replica of each such group
 * @param withoutReplica the groups of which no responding member has a replica, or only an empty one
 * @param lostHosts the members whose data a forced recovery would discard
 * @param obstacle why a forced recovery is impossible, as a sentence
 * @param token identifies the pool, its epoch, the lost members and the exact end of each surviving log. Any new leader
 *     or forced recovery changes it, so an old confirmation never matches a later loss
 */
public record QuorumLoss(
        SortedMap<Integer, Survivor> survivors,
        List<Integer> withoutReplica,
        SortedSet<String> lostHosts,
        Optional<String> obstacle,
        RecoveryPlan plan,
        String token) {

    /** Raft's order of logs. The host only makes the choice stable. */
    private static final Comparator<Survivor> BY_PROGRESS = Comparator.<Survivor>comparingLong(
                    survivor -> survivor.replica().lastTerm())
            .thenComparingLong(survivor -> survivor.replica().lastIndex())
            .thenComparing(Survivor::host);

    /** A member and its replica of a group. */
    public record Survivor(String host, StalledReplica replica) {}

    /**
     * Empty if every group has quorum, and while a leaderless replica is still starting or may yet find a leader. A
     * group that a poison entry has stopped is no quorum loss. A replica whose state is being repaired keeps its log
     * and its vote, and counts as starting. One that has lost its log needs a leader to rejoin, so it counts as lost.
     *
     * @param reports of the bootstrapped members that respond, by host
     * @param epoch the latest recovery epoch of the pool
     */
    static Optional<QuorumLoss> find(ObservedPool observed, SortedMap<String, NodeStatus> reports, long epoch) {
        long dataEpoch = reports.values().stream()
                .filter(QuorumLoss::hasReplicas)
                .mapToLong(node -> node.quorum().epoch())
                .max()
                .orElse(epoch);
        SortedMap<String, NodeStatus> members = new TreeMap<>(reports);
        members.values().removeIf(node -> hasReplicas(node) && node.quorum().epoch() < dataEpoch);
        SortedMap<Integer, Survivor> survivors = new TreeMap<>();
        List<Integer> withoutReplica = new ArrayList<>();
        SortedSet<String> lost = new TreeSet<>(observed.unreachableHosts());
        boolean hasEmptySurvivor = false;
        SortedSet<Integer> leaderless = leaderlessGroups(observed, members);
        List<Integer> stopped = members.values().stream()
                .flatMap(node -> node.stoppedGroups().stream())
                .map(StoppedGroup::group)
                .filter(leaderless::contains)
                .distinct()
                .sorted()
                .toList();
        stopped.forEach(leaderless::remove);
        for (int group : leaderless) {
            List<String> holders = members.keySet().stream()
                    .filter(host -> members.get(host).quorum().replicas().contains(group))
                    .toList();
            List<Survivor> stalled = holders.stream()
                    .flatMap(host ->
                            members.get(host).quorum().stalled(group).map(log -> new Survivor(host, log)).stream())
                    .toList();
            if (stalled.size() < holders.size()) {
                return Optional.empty();
            }
            if (holders.isEmpty()) {
                withoutReplica.add(group);
                continue;
            }
            Survivor best = stalled.stream().max(BY_PROGRESS).orElseThrow();
            List<String> voters = voters(members.get(best.host()), group);
            List<String> missing =
                    voters.stream().filter(host -> !holders.contains(host)).toList();
            // Fenced replicas cannot elect a leader, however many there are.
            if (2 * missing.size() >= voters.size() || dataEpoch < epoch) {
                lost.addAll(missing);
                // A member that is being rebuilt runs an empty replica until it has received the group's data.
                if (best.replica().lastIndex() == 0) {
                    withoutReplica.add(group);
                    hasEmptySurvivor = true;
                } else {
                    survivors.put(group, best);
                }
            }
        }
        if (survivors.isEmpty() && !hasEmptySurvivor) {
            return Optional.empty();
        }
        RecoveryPlan plan = plan(epoch + 1, members, survivors);
        String token = token(observed.statuses(), plan, survivors, lost);
        Optional<String> obstacle = obstacle(withoutReplica, stopped).or(() -> crashLoops(observed));

        return Optional.of(new QuorumLoss(survivors, withoutReplica, lost, obstacle, plan, token));
    }

    private static boolean hasReplicas(NodeStatus node) {
        return !node.quorum().replicas().isEmpty();
    }

    private static SortedSet<Integer> leaderlessGroups(ObservedPool observed, Map<String, NodeStatus> members) {
        SortedSet<Integer> groups = new TreeSet<>();
        IntStream.range(NodeStatus.CATALOGUE_GROUP, observed.replicationGroups())
                .forEach(groups::add);
        members.values().forEach(node -> groups.addAll(node.quorum().replicas()));
        groups.removeAll(ObservedPool.groupsLedBy(members.values()));
        return groups;
    }

    private static List<String> voters(NodeStatus node, int group) {
        return node.groups().stream()
                .filter(replica -> replica.group() == group)
                .flatMap(replica -> replica.voterHosts().stream())
                .toList();
    }

    private static RecoveryPlan plan(long epoch, Map<String, NodeStatus> members, Map<Integer, Survivor> survivors) {
        SortedMap<Integer, String> hosts = new TreeMap<>();
        survivors.forEach((group, survivor) -> hosts.put(group, survivor.host()));
        NodeStatus bestInformed = members.values().stream()
                .max(Comparator.comparingLong(node -> node.placement().version()))
                .orElseThrow();
        return new RecoveryPlan(
                epoch,
                List.copyOf(members.keySet()),
                hosts,
                bestInformed.quorum().placement());
    }

    private static Optional<String> obstacle(List<Integer> withoutReplica, List<Integer> stopped) {
        if (!stopped.isEmpty()) {
            return Optional.of("A poison entry has stopped " + describe(stopped) + ".");
        }
        return withoutReplica.isEmpty()
                ? Optional.empty()
                : Optional.of("No reachable member has a replica of " + describe(withoutReplica) + ".");
    }

    /** A member reports a poison entry only after several crashes, and has all its data meanwhile. */
    private static Optional<String> crashLoops(ObservedPool observed) {
        List<String> crashing = observed.unreachableMembers().stream()
                .filter(name -> {
                    MemberPod pod = observed.pods().get(name);
                    return pod != null && pod.crashing() && !pod.leaves();
                })
                .toList();
        return crashing.isEmpty()
                ? Optional.empty()
                : Optional.of("These members have crashed, but still have their volumes: " + NameList.of(crashing)
                        + ". If a poison entry is the cause, they report it after at most three crashes."
                        + " Otherwise see docs/quorum-loss.md#troubleshooting.");
    }

    private static String token(
            List<NodeStatus> responses, RecoveryPlan plan, Map<Integer, Survivor> survivors, SortedSet<String> lost) {
        Map<String, String> facts = new TreeMap<>(Map.of("lost", String.join(",", lost)));
        responses.stream().filter(NodeStatus::formed).forEach(node -> facts.put("pool", node.poolId()));
        survivors.forEach((group, survivor) -> facts.put(
                "group " + group,
                survivor.host() + " " + survivor.replica().lastTerm() + " "
                        + survivor.replica().lastIndex()));
        return plan.epoch() + "-" + Fingerprint.of(facts);
    }

    /** Names groups for a message. */
    public static String describe(List<Integer> groups) {
        return groups.stream()
                .map(group -> group == NodeStatus.CATALOGUE_GROUP ? "the catalogue" : "group " + group)
                .collect(Collectors.joining(", "));
    }
}
