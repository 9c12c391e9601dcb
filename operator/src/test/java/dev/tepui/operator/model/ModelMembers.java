package dev.tepui.operator.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.PoolMembers;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.nodeclient.NodeResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A model of the members. Each cell has one group, and the catalogue shares the voters of the first. A voter is a
 * member on a certain volume: with another volume it has lost its replica, and only a quorum can add it again.
 */
final class ModelMembers {
    static final int NEWEST_VERSION = 16;

    /** For each cell, the volume of each voter's host. */
    final List<SortedMap<String, String>> groups = new ArrayList<>();

    /** The placement; null until the bootstrap. */
    String members;

    String former;
    long usedBytes;

    /** The size of one copy of all data. Members report their load unless it is 0. */
    long dataBytes;

    /** The part of {@link #dataBytes} that belongs to kept tables. */
    long keptBytes;

    /** The size of the disk of which each volume is a directory; 0 if each has a file system of its own. */
    long sharedDiskBytes;

    /** The data of other programs on such a disk. */
    long otherBytes;

    /** The CPUs that clients need in each zone, for all cells together. */
    double busyCpus;

    /** Whether a bulk put uses all CPU that the clients leave. */
    boolean runsJob;

    double nodeCpus = 4;

    /** The CPU limit that admission adds to each pod, and that the spec does not show. */
    double injectedCpus = Double.POSITIVE_INFINITY;

    int poolVersion = NEWEST_VERSION;
    /** The newest pool version of each image that is not of this release. The first release reports none. */
    final Map<String, Integer> releases = new HashMap<>();
    /** False while the members replay their logs. */
    boolean mayRaiseVersion = true;

    private final ModelCluster cluster;
    private final ModelWorkloads workloads;
    private final Set<String> formedVolumes = new HashSet<>();
    private String poolId;
    private int usedCells;

    ModelMembers(ModelCluster cluster, ModelWorkloads workloads) {
        this.cluster = cluster;
        this.workloads = workloads;
    }

    void bootstrap(String id, List<Member> all) {
        assertThat(members).as("the pool that a bootstrap would replace").isNull();
        poolId = id;
        setMembers(new PoolMembers(Member.list(all), Member.cells(cluster.pool), null));
        all.forEach(member -> formedVolumes.add(pod(member.host()).volume));
    }

    /** Ignores a request that the pool would reject. */
    void setMembers(PoolMembers request) {
        if (members != null && !hasQuorum(0)) {
            return;
        }
        if (request.replaces() == null && former == null) {
            members = request.members();
            usedCells = request.cells();
            groups.subList(Math.min(groups.size(), usedCells), groups.size()).clear();
            while (groups.size() < usedCells) {
                SortedMap<String, String> voters = new TreeMap<>();
                hostsOf(members, groups.size()).forEach(host -> voters.put(host, pod(host).volume));
                groups.add(voters);
            }
        } else if (members.equals(request.replaces()) && (former == null || former.equals(request.members()))) {
            former = members;
            members = request.members();
        }
    }

    private static List<String> hostsOf(String list, int cell) {
        List<String> hosts = Member.hostsIn(list);
        int cells = hosts.size() / Member.zonesIn(list).size();
        return IntStream.range(0, hosts.size())
                .filter(i -> i % cells == cell)
                .mapToObj(hosts::get)
                .toList();
    }

    private ModelPod pod(String host) {
        return workloads.pods.get(host.substring(0, host.indexOf('.')));
    }

    /** The voters of a group that run with their replicas. */
    List<String> upVoters(int group) {
        return groups.get(group).entrySet().stream()
                .filter(voter ->
                        workloads.runs(pod(voter.getKey())) && voter.getValue().equals(pod(voter.getKey()).volume))
                .map(Map.Entry::getKey)
                .toList();
    }

    boolean hasQuorum(int group) {
        return 2 * upVoters(group).size() > groups.get(group).size();
    }

    boolean holdsReplica(String volume) {
        return groups.stream().anyMatch(voters -> voters.containsValue(volume));
    }

    /** The volumes of voters, unless they were lost earlier. */
    Set<String> volumesWithReplicas() {
        return cluster.volumes.volumes.keySet().stream()
                .filter(this::holdsReplica)
                .collect(Collectors.toSet());
    }

    void step() {
        List<ModelPod> running =
                workloads.pods.values().stream().filter(workloads::runs).toList();
        if (running.stream().anyMatch(pod -> formedVolumes.contains(pod.volume))) {
            running.forEach(pod -> formedVolumes.add(pod.volume));
        }
        for (int group = 0; group < groups.size(); group++) {
            if (hasQuorum(group) && hasQuorum(0) && cluster.happens(60)) {
                reconfigure(group);
            }
        }
        if (former != null && groupsLeft() == 0 && hasQuorum(0)) {
            former = null;
        }
        if (mayRaiseVersion && !groups.isEmpty() && hasQuorum(0)) {
            poolVersion = Math.max(
                    poolVersion,
                    running.stream().mapToInt(this::releaseOf).min().orElseThrow());
        }
        Set<String> ready = new HashSet<>();
        IntStream.range(0, groups.size()).filter(this::hasQuorum).forEach(group -> ready.addAll(upVoters(group)));
        for (ModelPod pod : workloads.pods.values()) {
            boolean serves = poolVersion >= Member.OLDEST_SUPPORTED_VERSION || releaseOf(pod) < NEWEST_VERSION;
            pod.isReady =
                    serves && ready.contains(pod.name + ModelCluster.DOMAIN) && (pod.isReady || cluster.happens(60));
        }
    }

    private int releaseOf(ModelPod pod) {
        return releases.getOrDefault(pod.image, NEWEST_VERSION);
    }

    /** Adds one voter, or removes one that the quorum does not need. */
    private void reconfigure(int group) {
        SortedMap<String, String> voters = groups.get(group);
        List<String> goal = hostsOf(members, group);
        for (String host : goal) {
            if (workloads.runs(pod(host)) && !pod(host).volume.equals(voters.get(host))) {
                voters.put(host, pod(host).volume);
                return;
            }
        }
        List<String> up = upVoters(group);
        voters.keySet().stream()
                .filter(host -> !goal.contains(host) && voters.keySet().containsAll(goal))
                .filter(host -> 2 * (up.size() - (up.contains(host) ? 1 : 0)) > voters.size() - 1)
                .findFirst()
                .ifPresent(voters::remove);
    }

    private int groupsLeft() {
        return (int) IntStream.range(0, groups.size())
                .filter(group -> !groups.get(group).keySet().equals(Set.copyOf(hostsOf(members, group))))
                .count();
    }

    NodeResponse<NodeStatus> status(Member member) {
        ModelPod pod = pod(member.host());
        if (!workloads.runs(pod)) {
            return new NodeResponse.Unreachable<>("down");
        }
        boolean isFormed = formedVolumes.contains(pod.volume);
        return new NodeResponse.Ok<>(new NodeStatus(
                pod.name,
                member.zone(),
                "default",
                isFormed,
                isFormed ? poolId : null,
                pod.isReady,
                "1",
                releaseOf(pod) == 1
                        ? null
                        : new NodeStatus.PoolVersion(Math.min(poolVersion, releaseOf(pod)), releaseOf(pod), null),
                disk(pod),
                null,
                null,
                dataBytes == 0 ? null : load(pod),
                null,
                isFormed ? placement() : null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                replicasOf(member.host()),
                null,
                null,
                null));
    }

    private NodeStatus.Disk disk(ModelPod pod) {
        if (dataBytes == 0) {
            return new NodeStatus.Disk(usedBytes + otherBytes + 1, 1, false, null, 0, usedBytes);
        }
        long free = Math.max(0, sizeOf(pod) - bytesOf(pod) - otherBytes);
        long kept = Math.min(bytesOf(pod), keptBytes / usedCells);
        return new NodeStatus.Disk(sizeOf(pod), free, free < sizeOf(pod) / 10, null, kept, bytesOf(pod));
    }

    private NodeStatus.Load load(ModelPod pod) {
        int onNode = Math.ceilDiv(usedCells * Member.zonesIn(members).size(), cluster.nodes);
        double limit = Math.min(nodeCpus, injectedCpus);
        double usable = Math.min(Math.min(4, limit), nodeCpus / onNode);
        double clients = Math.min(usable, busyCpus / usedCells);
        double used = runsJob ? usable : clients;
        double diskShare = 1 - (double) disk(pod).freeBytes() / sizeOf(pod);
        // A job is charged only on the member that runs it, and less than it uses.
        double jobCost = (used - clients) / 2;
        return new NodeStatus.Load(
                limit, used / limit, 0, 0, null, null, diskShare, 0, nodeCpus - onNode * used, null, clients, jobCost);
    }

    private long bytesOf(ModelPod pod) {
        return holdsReplica(pod.volume) ? dataBytes / usedCells : 0;
    }

    private long sizeOf(ModelPod pod) {
        if (sharedDiskBytes > 0) {
            return sharedDiskBytes;
        }
        return cluster.volumes
                .volumes
                .get(pod.volume)
                .getSpec()
                .getCapacity()
                .get("storage")
                .getNumericalAmount()
                .longValue();
    }

    double fullestShare() {
        return workloads.pods.values().stream()
                .filter(workloads::runs)
                .mapToDouble(pod -> (double) bytesOf(pod) / sizeOf(pod))
                .max()
                .orElse(0);
    }

    private List<NodeStatus.Group> replicasOf(String host) {
        List<NodeStatus.Group> replicas = new ArrayList<>();
        for (int group = NodeStatus.CATALOGUE_GROUP; group < groups.size() && !groups.isEmpty(); group++) {
            int cell = Math.max(group, 0);
            List<String> up = upVoters(cell);
            if (up.contains(host)) {
                boolean leads = hasQuorum(cell)
                        && host.equals(up.stream()
                                .filter(voter -> pod(voter).isReady)
                                .findFirst()
                                .orElse(up.getFirst()));
                replicas.add(new NodeStatus.Group(
                        group,
                        leads ? "LEADER" : "FOLLOWER",
                        null,
                        1,
                        1,
                        1,
                        List.copyOf(groups.get(cell).keySet())));
            }
        }
        return replicas;
    }

    private NodeStatus.Placement placement() {
        return new NodeStatus.Placement(
                1,
                members,
                usedCells,
                0,
                IntStream.range(0, groups.size())
                        .mapToObj(cell -> new NodeStatus.Place(cell, null, 0, 0))
                        .toList(),
                null,
                former == null ? null : new NodeStatus.MemberChange(former, groupsLeft()));
    }
}
