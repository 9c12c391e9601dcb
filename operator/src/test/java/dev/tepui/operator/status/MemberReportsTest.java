package dev.tepui.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.Authentication;
import dev.tepui.crd.v1alpha1.PoolArchiveStatus;
import dev.tepui.crd.v1alpha1.PoolEgress;
import dev.tepui.crd.v1alpha1.PoolObjectStore;
import dev.tepui.crd.v1alpha1.PoolTls;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.desired.DesiredPool;
import dev.tepui.operator.desired.DesiredTls;
import dev.tepui.operator.desired.NodeDefaults;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PodIds;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ObservedGrowth;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.PoolVolumes;
import dev.tepui.operator.plan.pool.PoolPlan;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Conditions that sum over members, while the member default-b-0 is unreachable or behind. */
class MemberReportsTest {
    private static final String COMPLIANT = """
            {"node": "%s", "ready": true, "groups": [], "access": {"authentication": "Required"},
             "encryption": {"key": "key-1", "percent": 100}, "objectStore": {"configured": true},
             "tls": {"members": {"plain": "Closed"}}, "disk": {"low": false}}""";
    private static final List<ConditionType> ABOUT_ALL = List.of(
            ConditionType.ENCRYPTED_AT_REST,
            ConditionType.AUTHENTICATION_REQUIRED,
            ConditionType.TLS_READY,
            ConditionType.OBJECT_STORE_REACHABLE);
    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    private final StoragePool pool = JSON.unmarshal(readPool(), StoragePool.class);

    private static String readPool() {
        try {
            return Files.readString(Path.of("src/test/resources/golden/pool/encrypts-its-files/in-pool.yaml"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @BeforeEach
    void requireEverything() {
        pool.getSpec().authentication = Authentication.REQUIRED;
        pool.getSpec().tls = JSON.unmarshal("{}", PoolTls.class);
        pool.getSpec().objectStore =
                JSON.unmarshal("{\"persistentVolumeClaim\": {\"claimName\": \"objects\"}}", PoolObjectStore.class);
    }

    /** {@code reportOrNull} is that of default-b-0. */
    private List<Condition> reconcile(String reportOrNull) {
        Map<String, NodeResponse<NodeStatus>> members = new LinkedHashMap<>();
        for (String host : Member.hosts(pool)) {
            String name = host.substring(0, host.indexOf('.'));
            String report = name.equals("default-b-0") ? reportOrNull : COMPLIANT;
            members.put(
                    host,
                    report == null
                            ? new NodeResponse.Unreachable<>("refused")
                            : new NodeResponse.Ok<>(JSON.unmarshal(report.formatted(name), NodeStatus.class)));
        }
        return reconcileWith(members);
    }

    private List<Condition> reconcileWith(Map<String, NodeResponse<NodeStatus>> members) {
        ObservedPool observed = new ObservedPool(
                pool,
                Map.of(),
                Map.of(),
                true,
                Optional.empty(),
                members,
                List.of(),
                Map.of(),
                PoolVolumes.NONE,
                List.of(),
                ObservedGrowth.NONE);
        DesiredTls tls = JSON.unmarshal(
                "{\"mounted\": true, \"encrypted\": true, \"missing\": [], \"troubles\": []}", DesiredTls.class);
        NodeDefaults defaults = new NodeDefaults(
                "image",
                List.of(),
                "http://operator",
                "https://operator",
                new PoolEgress(null, null, null),
                PodIds.OF_IMAGE);
        PoolPlan plan = PoolPlan.of(
                observed,
                DesiredPool.of(pool, defaults, tls, Map.of(), List.of()),
                Instant.EPOCH,
                Duration.ofMinutes(10));
        PoolOutcome outcome = new PoolOutcome(
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                plan.cells(),
                List.of(),
                AccessOutcome.FINE,
                RegionOutcome.FINE);
        pool.setStatus(PoolStatusOf.compute(observed, plan, outcome, false, Instant.EPOCH));
        return pool.getStatus().conditions;
    }

    private static List<String> values(List<Condition> conditions) {
        return ABOUT_ALL.stream()
                .map(type -> Conditions.find(conditions, type).orElseThrow().getStatus())
                .toList();
    }

    @Test
    void shouldBecomeTrueOnlyWhenEveryMemberHasReported() {
        assertThat(values(reconcile(null))).containsOnly("Unknown");
        assertThat(values(reconcile("{\"node\": \"%s\", \"groups\": []}"))).containsOnly("False");
        assertThat(values(reconcile(null))).containsOnly("Unknown");
        assertThat(values(reconcile(COMPLIANT))).containsOnly("True");
    }

    @Test
    void shouldNotBecomeTrueBeforeTheMembersArePolled() {
        List<Condition> conditions = reconcileWith(Map.of());

        assertThat(ABOUT_ALL).noneMatch(type -> Conditions.isTrue(conditions, type));
        assertThat(values(reconcile(null))).containsOnly("Unknown");
    }

    @Test
    void shouldStayTrueDuringARestartUntilTheSpecChanges() {
        reconcile(COMPLIANT);

        assertThat(values(reconcile(null))).containsOnly("True");
        pool.getMetadata().setGeneration(pool.getMetadata().getGeneration() + 1);
        assertThat(values(reconcile(null))).containsOnly("Unknown");
    }

    @Test
    void shouldNotReportTlsWhileAMemberAcceptsPlainConnections() {
        assertThat(Conditions.isFalse(reconcile(COMPLIANT.replace("Closed", "Open")), ConditionType.TLS_READY))
                .isTrue();
    }

    @Test
    void shouldAdviseMemoryOrCellsWhenIndexBlocksExceedTheCache() {
        String memory =
                "\"indexMemory\": {\"bytes\": %d, \"capacityBytes\": 100, \"neededMemoryBytes\": 2147483648}, \"disk\"";

        assertThat(Conditions.find(
                        reconcile(COMPLIANT.replace("\"disk\"", memory.formatted(100))), ConditionType.MEMORY_LOW))
                .isEmpty();
        assertThat(Conditions.find(
                                reconcile(COMPLIANT.replace("\"disk\"", memory.formatted(190))),
                                ConditionType.MEMORY_LOW)
                        .orElseThrow()
                        .getMessage())
                .contains("default-b-0", "spec.resources to 2Gi, or spec.cells to 3.");
    }

    @Test
    void shouldNameTheMemberWhoseDiskIsStalledOrSlow() {
        Map.of("stalled", "DiskStalled", "slow", "DiskSlow").forEach((fault, reason) -> {
            String report = COMPLIANT.replace("\"low\": false", "\"fault\": \"" + fault + "\"");

            Condition condition = Conditions.find(reconcile(report), ConditionType.STORAGE_UNRESPONSIVE)
                    .orElseThrow();

            assertThat(condition.getReason()).isEqualTo(reason);
            assertThat(condition.getMessage()).startsWith("The disk of default-b-0 is " + fault + ". Members");
        });
        assertThat(Conditions.find(reconcile(COMPLIANT), ConditionType.STORAGE_UNRESPONSIVE))
                .isEmpty();
    }

    @Test
    void shouldKeepStorageLowUntilThatMemberReportsFreeSpace() {
        reconcile(COMPLIANT.replace("\"low\": false", "\"low\": true"));

        assertThat(Conditions.isTrue(reconcile(null), ConditionType.STORAGE_LOW))
                .isTrue();
        assertThat(Conditions.find(reconcile(COMPLIANT), ConditionType.STORAGE_LOW))
                .isEmpty();
        assertThat(Conditions.find(reconcile(null), ConditionType.STORAGE_LOW)).isEmpty();
    }

    @Test
    void shouldShowASteadyUpperBoundOfTheRpo() {
        assertThat(archiveAfter("{'unprotectedTables': ['orders']}"))
                .isEqualTo(new PoolArchiveStatus(null, List.of("orders")));
        assertThat(Stream.of(131, 129, 141, 900, 132)
                        .map(seconds -> archiveAfter("{'seconds': " + seconds + ", 'unprotectedTables': []}"))
                        .toList())
                .extracting(PoolArchiveStatus::rpoSeconds)
                .containsExactly(170L, 170L, 180L, 930L, 170L);

        reconcile(null);

        assertThat(pool.getStatus().archive).as("unverified").isNull();
    }

    @Test
    void shouldNotReportLessThanTheRpoThatANewTableWillReach() {
        assertThat(rpoOfNewTable(5)).isEqualTo(40);
        assertThat(rpoOfNewTable(null)).isEqualTo(150);
        assertThat(rpoOfNewTable(300)).isEqualTo(390);
    }

    private long rpoOfNewTable(Integer intervalSeconds) {
        pool.getSpec().objectStore = new PoolObjectStore(
                null, pool.getSpec().objectStore.volumeClaim(), null, null, intervalSeconds, null, null);
        return archiveAfter("{'seconds': 3, 'unprotectedTables': []}").rpoSeconds();
    }

    private PoolArchiveStatus archiveAfter(String rpo) {
        reconcile(
                COMPLIANT.replace("\"configured\": true", "\"configured\": true, \"rpo\": " + rpo.replace('\'', '"')));
        return pool.getStatus().archive;
    }
}
