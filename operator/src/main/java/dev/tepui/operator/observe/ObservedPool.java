package dev.tepui.operator.observe;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.volume.PoolRecord;
import dev.tepui.operator.naming.InitialGroupCount;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a pool as observed at the start of a reconcile.
 *
 * @param statefulSets the StatefulSets by name
 * @param claims the PVCs of running members, by name; those of removed members are ignored
 * @param disruptionBudgetExists whether a PodDisruptionBudget exists, desired or not
 * @param access the connection details for the members; empty while there is no token
 * @param members the members' responses by host, in host order; empty if they were not polled
 * @param lostVolumes the lost volumes of members that did not respond, in host order
 * @param pods the pods, by name, of unready, damaged or unsupported members and of zones that may run a reverted
 *     template or share nodes
 * @param volumes the other volumes
 * @param loads the pool's recent load samples, oldest first; empty without autoscaling
 * @param growth the room for a self-managed pool
 */
public record ObservedPool(
        StoragePool pool,
        Map<String, StatefulSet> statefulSets,
        Map<String, PersistentVolumeClaim> claims,
        boolean disruptionBudgetExists,
        Optional<PoolAccess> access,
        Map<String, NodeResponse<NodeStatus>> members,
        List<LostVolume> lostVolumes,
        Map<String, MemberPod> pods,
        PoolVolumes volumes,
        List<PoolLoad> loads,
        ObservedGrowth growth) {

    /** Sentences that explain why members are not running or are about to stop, according to Kubernetes. */
    public List<String> troubles() {
        Set<String> responding = respondingHosts();
        return pods.entrySet().stream()
                .filter(pod -> pod.getValue().leaves()
                        || responding.stream().noneMatch(host -> host.startsWith(pod.getKey() + ".")))
                .flatMap(pod -> pod.getValue().trouble().stream())
                .sorted()
                .toList();
    }

    /** The membership in the status, or else the one that the volumes have kept of a lost status. */
    public Optional<PoolMembership> lastMembership() {
        return PoolShape.recorded(pool)
                .or(() -> PoolRecord.newest(claims.values().stream().flatMap(claim -> PoolRecord.of(claim).stream()))
                        .map(PoolRecord::membership));
    }

    public Optional<StatefulSet> statefulSet(String zone) {
        return Optional.ofNullable(statefulSets.get(PoolNames.of(pool).statefulSet(zone)));
    }

    /** Returns a copy with what autoscaling needs. */
    public ObservedPool with(List<PoolLoad> lately, ObservedGrowth room) {
        return new ObservedPool(
                pool,
                statefulSets,
                claims,
                disruptionBudgetExists,
                access,
                members,
                lostVolumes,
                pods,
                volumes,
                List.copyOf(lately),
                room);
    }

    /** The statuses of the members that responded. */
    public List<NodeStatus> statuses() {
        return members.values().stream()
                .flatMap(response -> response.result().stream())
                .toList();
    }

    /** The statuses of the members that responded, by host, in a new map. */
    public SortedMap<String, NodeStatus> statusesByHost() {
        SortedMap<String, NodeStatus> statuses = new TreeMap<>();
        members.forEach((host, response) -> response.result().ifPresent(node -> statuses.put(host, node)));
        return statuses;
    }

    /** Whether the members were polled and all responded. */
    public boolean allResponded() {
        return !members.isEmpty() && statuses().size() == members.size();
    }

    /** The hosts of the members that responded. */
    public Set<String> respondingHosts() {
        return statusesByHost().keySet();
    }

    /** Whether a member reported that it is ready. */
    public boolean isReady(String host) {
        return isReady(members.get(host));
    }

    static boolean isReady(NodeResponse<NodeStatus> responseOrNull) {
        return responseOrNull instanceof NodeResponse.Ok<NodeStatus> ok
                && ok.value().ready();
    }

    /** Whether a member that holds replicas is ready. A member of a cell that is being added or removed holds none. */
    public boolean hasReadyMember() {
        return statuses().stream()
                .anyMatch(node -> node.ready() && !node.groups().isEmpty());
    }

    /** The hosts of the members that were polled and did not respond. */
    public List<String> unreachableHosts() {
        return silent(members);
    }

    /** The pod names of the members that did not respond. */
    public List<String> unreachableMembers() {
        return unreachableHosts().stream().map(Member::podOf).toList();
    }

    static List<String> silent(Map<String, NodeResponse<NodeStatus>> members) {
        return members.entrySet().stream()
                .filter(entry -> !(entry.getValue() instanceof NodeResponse.Ok<NodeStatus>))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The pod names of the members that {@linkplain NodeStatus#needsRepair need a repair}. */
    public List<String> damagedMembers() {
        return statusesByHost().entrySet().stream()
                .filter(member -> member.getValue().needsRepair())
                .map(member -> Member.podOf(member.getKey()))
                .sorted()
                .toList();
    }

    /** Whether a member runs a release before the previous one. The first release reports no pool version. */
    public static boolean runsUnsupportedRelease(NodeStatus member) {
        return member.poolVersion() == null || member.poolVersion().known() < Member.OLDEST_SUPPORTED_VERSION;
    }

    /** Members whose volume is almost full, in order. */
    public List<String> lowOnStorage() {
        return statuses().stream()
                .filter(node -> node.disk() != null && node.disk().low())
                .map(NodeStatus::node)
                .sorted()
                .toList();
    }

    /** The groups that one of these members leads. The catalogue counts as a group. */
    public static Set<Integer> groupsLedBy(Collection<NodeStatus> members) {
        return members.stream()
                .flatMap(node -> node.groups().stream())
                .filter(NodeStatus.Group::isLeader)
                .map(NodeStatus.Group::group)
                .collect(Collectors.toSet());
    }

    /** Number of replication groups, without the catalogue, that some member leads. */
    public int groupsWithLeader() {
        return (int) groupsLedBy(statuses()).stream()
                .filter(group -> group != NodeStatus.CATALOGUE_GROUP)
                .count();
    }

    /** Whether all replication groups and the catalogue have leaders. */
    public boolean hasAllLeaders() {
        return groupsWithLeader() >= replicationGroups() && catalogueHasLeader();
    }

    /** The newest placement that any member reports; empty until a placement has been stored. */
    public Optional<NodeStatus.Placement> placement() {
        return statuses().stream()
                .map(NodeStatus::placement)
                .filter(placement -> placement != null && placement.version() > 0)
                .max(Comparator.comparingLong(NodeStatus.Placement::version));
    }

    /** The hosts in the placement, including those that are leaving it. */
    public Set<String> placedHosts() {
        return placement().stream()
                .flatMap(placed -> Stream.concat(
                        Stream.of(placed.members()),
                        Stream.ofNullable(placed.change()).map(NodeStatus.MemberChange::former)))
                .flatMap(list -> Member.hostsIn(list).stream())
                .collect(Collectors.toSet());
    }

    /** The number of cells in the placement; empty while it is unknown. */
    public Optional<Integer> placedCells() {
        return placement()
                .map(NodeStatus.Placement::members)
                .map(list -> Member.hostsIn(list).size() / Member.zonesIn(list).size());
    }

    /** Whether the spec has a cell whose members have not all started. */
    public boolean lacksCells() {
        int wanted = pool.getSpec().cells;
        return placedCells()
                .filter(placed -> placed < wanted
                        && Member.of(pool, wanted).stream()
                                .anyMatch(member -> member.cell() >= placed
                                        && !respondingHosts().contains(member.host())))
                .isPresent();
    }

    /** Whether a member runs outside the known placement, so that no group depends on it. */
    public boolean isUnplaced(String host) {
        return placement().isPresent() && !placedHosts().contains(host);
    }

    /** The hosts of each group's voters, as its leader reports them. */
    public List<List<String>> votersOfGroups() {
        return statuses().stream()
                .flatMap(member -> member.groups().stream())
                .filter(NodeStatus.Group::isLeader)
                .map(NodeStatus.Group::voterHosts)
                .toList();
    }

    /** The number of replication groups; the last known number while no member reports it. */
    public int replicationGroups() {
        Optional<Integer> before =
                Optional.of(pool).filter(Member::areBootstrapped).map(formed -> formed.getStatus().replicationGroups);
        return placement()
                .map(placement -> placement.groups().size())
                .or(() -> before)
                .orElseGet(() -> InitialGroupCount.of(pool));
    }

    /** Whether some member leads the catalogue. */
    public boolean catalogueHasLeader() {
        return groupsLedBy(statuses()).contains(NodeStatus.CATALOGUE_GROUP);
    }
}
