package dev.tepui.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.crd.v1alpha1.PoolStorageStatus;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.desired.DesiredPool;
import dev.tepui.operator.desired.DesiredTls;
import dev.tepui.operator.desired.NodeDefaults;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ObservedPool;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A model of Kubernetes and of the members, which follows the plans for a pool. A move takes several reconciliations.
 * It fails if a plan stops a voter, and records the fewest copies that a deleted PVC has left.
 */
final class ChangingPool {
    private static final KubernetesSerialization JSON = new KubernetesSerialization();
    private static final NodeDefaults DEFAULTS =
            new NodeDefaults("image", List.of(), "http://operator", "https://operator");
    private static final ObjectMapper REPORTS =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    private static final int MOVE_ROUNDS = 2;

    final StoragePool pool = JSON.unmarshal("""
            {"metadata": {"namespace": "shop", "name": "default", "uid": "id"},
             "spec": {"storage": {"storageClassName": "slow"}},
             "status": {"formed": true, "poolID": "id", "version": {"current": 14}}}""", StoragePool.class);

    final Map<String, StatefulSet> statefulSets = new TreeMap<>();
    final Map<String, PersistentVolumeClaim> claims = new TreeMap<>();

    /** The pods that cannot be scheduled until their PVC is deleted. */
    final Set<String> stranded = new HashSet<>();

    /** The pods whose PVCs have been deleted, in order. */
    final List<String> discarded = new ArrayList<>();

    long usedBytes;
    int fewestCopies = Integer.MAX_VALUE;
    String members;

    private String former;
    private int groupsLeft;
    private int volumes;

    /** Each letter is a zone. */
    ChangingPool(String zones, int cells) {
        setZones(zones);
        pool.getSpec().setCells(cells);
        members = Member.list(Member.of(pool));
        reconcile();
        settle();
    }

    void setZones(String zones) {
        pool.getSpec()
                .setZones(Stream.of(zones.split(""))
                        .map(zone -> new PoolZone(zone, null))
                        .toList());
    }

    void setStorage(String storageClass, String size) {
        pool.getSpec().setStorage(new PoolStorage(new Quantity(size), storageClass, null, null, null));
    }

    void annotate(String key, String value) {
        pool.getMetadata().getAnnotations().put(key, value);
    }

    /** Reconciles until nothing changes any more, and returns the message of the change or an empty string. */
    String settle() {
        for (int round = 0, quiet = 0; quiet < 3; round++) {
            assertThat(round)
                    .as("the rounds until %s", pool.getStatus().getMembership())
                    .isLessThan(300);
            PoolMembership before = pool.getStatus().getMembership();
            reconcile();
            quiet = pool.getStatus().getMembership().equals(before) ? quiet + 1 : 0;
        }
        return Objects.requireNonNullElse(pool.getStatus().getMembership().message(), "");
    }

    void reconcile() {
        ObservedPool observed = observe();
        PoolPlan plan = PoolPlan.of(
                observed,
                DesiredPool.of(pool, DEFAULTS, DesiredTls.NONE, observed.statefulSets()),
                Instant.EPOCH,
                Duration.ZERO);
        pool.getStatus().setMembership(plan.change().status());
        pool.getStatus().setCells(plan.scaling().cells());
        pool.getStatus().setStorage(new PoolStorageStatus(plan.volumes().size(), null));
        if (former != null && groupsLeft-- == 0) {
            former = null;
        }
        for (HasMetadata object : plan.apply()) {
            if (object instanceof StatefulSet set) {
                run(set);
            }
        }
        plan.volumes()
                .expand()
                .forEach(larger -> claims.get(larger.getMetadata().getName())
                        .getSpec()
                        .setResources(larger.getSpec().getResources()));
        perform(plan.change().step());
    }

    private void run(StatefulSet set) {
        int pods = set.getSpec().getReplicas();
        set.getMetadata().setGeneration(1L);
        set.setStatus(new StatefulSetStatusBuilder()
                .withObservedGeneration(1L)
                .withReplicas(pods)
                .withUpdatedReplicas(pods)
                .build());
        statefulSets.put(set.getMetadata().getName(), set);
        int first = set.getSpec().getOrdinals() == null
                ? 0
                : set.getSpec().getOrdinals().getStart();
        for (int ordinal = first; ordinal < first + pods; ordinal++) {
            claims.computeIfAbsent(
                    "data-" + set.getMetadata().getName() + "-" + ordinal,
                    name -> new PersistentVolumeClaimBuilder(
                                    set.getSpec().getVolumeClaimTemplates().getFirst())
                            .editMetadata()
                            .withName(name)
                            .withUid("volume-" + volumes++)
                            .endMetadata()
                            .editSpec()
                            .withVolumeName("volume")
                            .endSpec()
                            .editStatus()
                            .withPhase("Bound")
                            .endStatus()
                            .build());
        }
    }

    private void perform(MemberChangePlan.Step step) {
        switch (step) {
            case MemberChangePlan.Wait wait -> {}
            case MemberChangePlan.Blocked blocked -> {}
            case MemberChangePlan.Move(var move) -> {
                assertThat(move.replaces()).isEqualTo(members);
                assertThat(former).isIn(null, move.members());
                former = members;
                members = move.members();
                groupsLeft = MOVE_ROUNDS;
            }
            case MemberChangePlan.Recreate(var set) ->
                statefulSets.remove(set.getMetadata().getName());
            case MemberChangePlan.Discard(var member, var claim) -> discard(member, claim);
            case MemberChangePlan.Stop(var set) -> {
                assertThat(members + former)
                        .doesNotContain("/" + set.getMetadata().getName() + "-");
                run(new StatefulSetBuilder(set)
                        .editSpec()
                        .withReplicas(0)
                        .endSpec()
                        .build());
            }
            case MemberChangePlan.Remove remove -> {
                claims.values().removeIf(remove::includes);
                statefulSets.remove(remove.statefulSet().getMetadata().getName());
            }
        }
    }

    /** A PVC is terminating for one reconciliation. */
    private void discard(Member member, PersistentVolumeClaim claim) {
        assertThat(former).as("the former members while a PVC is deleted").isNull();
        long copies = voters(member.cell()).stream()
                .filter(host -> !host.equals(member.host()) && !stranded.contains(Member.podOf(host)))
                .count();
        fewestCopies = Math.min(fewestCopies, (int) copies);
        if (claim.isMarkedForDeletion()) {
            claims.remove(member.claim());
            stranded.remove(member.pod());
            discarded.add(member.pod());
        }
        claim.getMetadata().setDeletionTimestamp(Instant.EPOCH.toString());
    }

    private List<String> voters(int cell) {
        int cells = pool.getSpec().getCells();
        return Stream.concat(Stream.of(members), Stream.ofNullable(former))
                .map(Member::hostsIn)
                .flatMap(hosts -> hosts.stream().filter(host -> hosts.indexOf(host) % cells == cell))
                .distinct()
                .toList();
    }

    private ObservedPool observe() {
        Map<String, NodeResponse<NodeStatus>> responses = new LinkedHashMap<>();
        Map<String, PersistentVolumeClaim> mounted = new TreeMap<>(claims);
        mounted.keySet().retainAll(Member.of(pool).stream().map(Member::claim).toList());
        for (Member member : Member.of(pool)) {
            boolean runs = claims.containsKey(member.claim()) && !stranded.contains(member.pod());
            responses.put(
                    member.host(),
                    runs ? new NodeResponse.Ok<>(report(member)) : new NodeResponse.Unreachable<>("down"));
        }
        return new ObservedPool(
                pool, new TreeMap<>(statefulSets), mounted, true, Optional.empty(), responses, List.of(), Map.of());
    }

    /** Each cell has one group, and every voter reports as its leader. */
    private NodeStatus report(Member member) {
        int cells = pool.getSpec().getCells();
        List<String> voters = voters(member.cell());
        boolean votes = voters.contains(member.host());
        List<NodeStatus.Group> groups = Stream.of(member.cell(), NodeStatus.CATALOGUE_GROUP)
                .filter(group -> votes && (group >= 0 || member.cell() == 0))
                .map(group -> new NodeStatus.Group(group, "LEADER", null, 1, 1, 1, voters))
                .toList();
        NodeStatus.Placement placement = new NodeStatus.Placement(
                1,
                members,
                cells,
                0,
                IntStream.range(0, cells)
                        .mapToObj(cell -> new NodeStatus.Place(cell, null, 0, 0))
                        .toList(),
                null,
                former == null ? null : new NodeStatus.MemberChange(former, groupsLeft));
        NodeStatus.Disk disk = new NodeStatus.Disk(usedBytes, 0, false, null);
        return REPORTS.convertValue(
                Map.of(
                        "formed",
                        true,
                        "poolId",
                        "id",
                        "ready",
                        votes,
                        "groups",
                        groups,
                        "placement",
                        placement,
                        "disk",
                        disk),
                NodeStatus.class);
    }
}
