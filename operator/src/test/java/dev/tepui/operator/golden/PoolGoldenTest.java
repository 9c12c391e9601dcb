package dev.tepui.operator.golden;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolEgress;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.desired.DesiredPool;
import dev.tepui.operator.desired.DesiredTls;
import dev.tepui.operator.desired.NodeDefaults;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PodIds;
import dev.tepui.operator.naming.Ports;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.observe.MemberPod;
import dev.tepui.operator.observe.ObservedCredentials;
import dev.tepui.operator.observe.ObservedGrowth;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.PoolLoad;
import dev.tepui.operator.observe.PoolVolumes;
import dev.tepui.operator.plan.pool.PoolPlan;
import dev.tepui.operator.status.AccessOutcome;
import dev.tepui.operator.status.Notice;
import dev.tepui.operator.status.PoolOutcome;
import dev.tepui.operator.status.PoolStatusOf;
import dev.tepui.operator.status.RegionOutcome;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Golden tests for pools, one directory per case. Inputs: {@code in-pool}, the existing {@code in-StatefulSet-*}, and
 * the members' responses ({@code in-members}). Outputs: the applied objects, the plan, the status and the events.
 */
class PoolGoldenTest {
    private static final Instant NOW = Instant.parse("2026-11-23T12:00:00Z");
    private static final NodeDefaults DEFAULTS = new NodeDefaults(
            "tepui/storage-node:0.1.0",
            List.of(),
            "http://tepui-operator.tepui-system.svc:8080",
            "https://tepui-operator.tepui-system.svc",
            new PoolEgress(null, null, null),
            PodIds.OF_IMAGE);

    /** The members' responses in a case. A host that is not listed does not respond. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    private record Members(boolean asked, Map<String, NodeStatus> answers, boolean budgetExists, boolean handOver) {}

    @TestFactory
    Stream<DynamicTest> shouldComputeObjectsPlanAndStatus() {
        return GoldenFiles.cases("pool").map(files -> DynamicTest.dynamicTest(files.name(), () -> run(files)));
    }

    private static void run(GoldenFiles files) throws Exception {
        StoragePool pool = files.input("pool", StoragePool.class);
        Map<String, StatefulSet> existing = files.inputs("StatefulSet-", StatefulSet.class).stream()
                .collect(Collectors.toMap(found -> found.getMetadata().getName(), Function.identity()));
        Map<String, PersistentVolumeClaim> claims =
                files.inputs("PersistentVolumeClaim-", PersistentVolumeClaim.class).stream()
                        .collect(Collectors.toMap(
                                found -> found.getMetadata().getName(),
                                Function.identity(),
                                (one, other) -> one,
                                TreeMap::new));
        Map<String, MemberPod> pods = files.inputs("Pod-", Pod.class).stream()
                .collect(Collectors.toMap(pod -> pod.getMetadata().getName(), MemberPod::of));
        Optional<Members> members = files.optionalInput("members", Members.class);
        ObservedPool observed = observed(pool, existing, claims, pods, members);
        DesiredTls tls = files.optionalInput("tls", DesiredTls.class).orElse(DesiredTls.NONE);
        DesiredPool desired = DesiredPool.of(pool, DEFAULTS, tls, existing, List.of());
        if (new ObservedCredentials(files.inputs("Table-", Table.class), Map.of()).hasFunctionSinks()) {
            desired = desired.withRuntimeApi(pool);
        }
        PoolPlan plan = PoolPlan.of(observed, desired, NOW, Duration.ofMinutes(10));
        PoolOutcome outcome = new PoolOutcome(
                Optional.empty(),
                List.of(),
                List.of(),
                plan.repair().rebuild(),
                Optional.empty(),
                plan.cells(),
                List.of(),
                AccessOutcome.FINE,
                files.optionalInput("regions", RegionOutcome.class).orElse(RegionOutcome.FINE));
        boolean transferLeadership = members.map(Members::handOver).orElse(false);
        var status = PoolStatusOf.compute(observed, plan, outcome, transferLeadership, NOW);
        List<Notice> notices = PoolStatusOf.notices(pool, status);

        Map<String, Object> outputs = new TreeMap<>();
        plan.newAdminSecret().ifPresent(secret -> outputs.put(name(secret), secret));
        plan.apply().forEach(object -> outputs.put(name(object), object));
        outputs.put("plan", describe(plan));
        outputs.put("status", status);
        outputs.put("events", notices);
        files.check(outputs);
    }

    private static ObservedPool observed(
            StoragePool pool,
            Map<String, StatefulSet> existing,
            Map<String, PersistentVolumeClaim> claims,
            Map<String, MemberPod> pods,
            Optional<Members> members) {
        List<String> hosts = Member.hosts(pool);
        Map<String, NodeResponse<NodeStatus>> responses = new LinkedHashMap<>();
        members.filter(Members::asked)
                .ifPresent(reported -> hosts.forEach(host -> {
                    NodeStatus status = reported.answers() == null
                            ? null
                            : reported.answers().get(host);
                    responses.put(
                            host,
                            status == null ? new NodeResponse.Unreachable<>("refused") : new NodeResponse.Ok<>(status));
                }));
        Optional<PoolAccess> access =
                members.map(reported -> new PoolAccess("default", null, hosts, Ports.ADMIN, "secret", null));
        boolean budget = members.map(Members::budgetExists).orElse(false);
        ObservedPool polled = new ObservedPool(
                pool,
                existing,
                claims,
                budget,
                access,
                responses,
                List.of(),
                pods,
                PoolVolumes.NONE,
                List.of(),
                ObservedGrowth.NONE);
        List<PoolLoad> loads = pool.getSpec().autoscaling == null ? List.of() : List.of(PoolLoad.of(polled, NOW));
        return polled.with(loads, ObservedGrowth.NONE);
    }

    private static Map<String, Object> describe(PoolPlan plan) {
        Map<String, Object> description = new LinkedHashMap<>();
        description.put("apply", plan.apply().stream().map(PoolGoldenTest::name).toList());
        description.put(
                "delete", plan.delete().stream().map(PoolGoldenTest::name).toList());
        description.put("formation", plan.formation().toString());
        description.put("heldBack", plan.heldBack());
        plan.sweepSettings().ifPresent(settings -> description.put("sweepSettings", settings));
        plan.quotas().ifPresent(quotas -> description.put("quotas", quotas));
        if (!plan.volumes().expand().isEmpty()) {
            description.put("expand", plan.volumes().expand());
        }
        description.put("cells", plan.scaling().cells());
        plan.scaling().memberUpdate().ifPresent(members -> description.put("tell", members));
        return description;
    }

    private static String name(HasMetadata object) {
        return object.getKind() + "-" + object.getMetadata().getName();
    }
}
