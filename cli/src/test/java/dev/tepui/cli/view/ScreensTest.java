package dev.tepui.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.cli.Golden;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntryBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScreensTest {
    private static final Instant NOW = Instant.parse("2026-12-23T14:05:00Z");
    private static final String RUNNING = "running: {}";

    private final StoragePool pool = Golden.read("in-pool.yaml", StoragePool.class);
    private final Table table = Golden.read("in-table.yaml", Table.class);

    @Test
    void shouldShowAHealthyPool() throws IOException {
        PoolView view = view(
                List.of(pod("a", RUNNING), pod("b", RUNNING), pod("c", RUNNING)),
                Map.of(
                        "default-a-0", metrics(1, 5000, ""),
                        "default-b-0", metrics(0, 5000, ""),
                        "default-c-0", metrics(0, 4990, "")));

        Golden.assertMatches("out-status.txt", PoolScreen.of(view));
        Golden.assertMatches(
                "out-status.json",
                new KubernetesSerialization().convertValue(view, JsonNode.class).toPrettyString() + "\n");
    }

    @ParameterizedTest
    @CsvSource({"1099511637172, 0,", "1099511637172, 9000,", "5000, 0,", "1099511637172, 1099511637170, 2", "0, 0, 0"})
    void shouldShowNoLagForAMemberThatIsBeingRebuilt(long committed, long applied, Long lag) {
        PoolView view = view(
                List.of(pod("a", RUNNING), pod("b", RUNNING)),
                Map.of("default-a-0", metrics(1, committed, ""), "default-b-0", metrics(0, applied, "")));

        assertThat(view.members()).extracting(PoolView.Member::lagEntries).containsExactly(0L, lag);
    }

    @Test
    void shouldLimitItsVerdictToWhatItCouldRead() {
        PoolView view = PoolView.of(
                new ObservedPool(current(), List.of(), Map.of(), List.of(), List.of("Tables are denied."), NOW));

        assertThat(PoolScreen.of(view))
                .endsWith("Incomplete: Tables are denied.\nNo problems found in the other parts.\n");
    }

    /** While the operator is down, the conditions still report a healthy pool. */
    @Test
    void shouldFindProblemsThatTheConditionsOfThePoolLack() throws IOException {
        pool.getMetadata().setGeneration(3L);
        table.getStatus().conditions = List.of(
                new Condition(null, "Serves.", 4L, "Active", "True", "Ready"),
                new Condition(null, "At 40%.", 4L, "Backfilling", "False", "IndexesActive"),
                new Condition(null, "Status 500.", 4L, "SinkFailing", "False", "StreamSinksDelivering"));
        String trouble = """
                tepui_ready 0.0
                tepui_damage_unrepaired{state="Waiting",} 1.0
                tepui_group_diverged{group="0",} 1.0
                tepui_disk_failing 1.0
                tepui_disk_free_bytes 1.0E9
                tepui_disk_fault{state="slow",} 0.0
                tepui_disk_fault{state="stalled",} 1.0
                tepui_raft_lag_entries{group="0",} 20000.0
                tepui_certificate_expiry_seconds{use="api",} -3600.0
                """;

        PoolView view = view(
                List.of(pod("a", RUNNING), pod("b", "waiting: {reason: CrashLoopBackOff}")),
                Map.of("default-a-0", metrics(1, 5000, trouble)));

        Golden.assertMatches("out-status-with-problems.txt", PoolScreen.of(view));
    }

    @Test
    void shouldShowMigrations() throws IOException {
        List<Table> tables = List.of(
                migrating("carts", "Copying, itemsCopied: 400, itemsTotal: 1000, lagSeconds: 1"),
                migrating(
                        "orders",
                        "CutOver, itemsCopied: 1200, itemsTotal: 1000, reverseLagSeconds: 2, lastVerification:"
                                + " {completionTime: '2026-12-23T14:00:00Z', differences: 3, repaired: 3}"));

        PoolView view = PoolView.of(new ObservedPool(current(), List.of(), Map.of(), tables, List.of(), NOW));

        Golden.assertMatches("out-status-with-migrations.txt", PoolScreen.of(view));
    }

    @ParameterizedTest
    @CsvSource({
        "Ready, False, Copying, 0",
        "Ready, False, Verifying, 0",
        "Ready, False, SourceUnreachable, 1",
        "Ready, False, WaitingForReplicas, 0",
        "IndexesActive, False, Deleting, 0",
        "Ready, False, Restoring, 0",
        "Ready, False, RestoreStalled, 1",
        "RestoredInPlace, False, Restoring, 0",
        "RestoredInPlace, False, RestoreStalled, 1",
        "PointInTimeRecoveryAvailable, False, RecoveryStarting, 0",
        "QuotaExceeded, True, StorageQuotaReached, 1"
    })
    void shouldReportOnlyFailingWorkAsAProblem(String type, String status, String reason, int problems) {
        Table carts = migrating("carts", "Copying");
        carts.getStatus().conditions = List.of(new ConditionBuilder()
                .withType(type)
                .withStatus(status)
                .withReason(reason)
                .build());

        PoolView view = PoolView.of(new ObservedPool(current(), List.of(), Map.of(), List.of(carts), List.of(), NOW));

        assertThat(view.problems()).hasSize(problems);
    }

    @Test
    void shouldNotShowAStaleStatusAsCurrent() {
        pool.getMetadata()
                .setManagedFields(List.of(new ManagedFieldsEntryBuilder()
                        .withSubresource("status")
                        .withTime("2026-12-23T11:00:00Z")
                        .build()));
        CheckedPool stale = new CheckedPool(pool, CheckedPool.Result.STALE);

        PoolView view = PoolView.of(new ObservedPool(stale, List.of(), Map.of(), List.of(), List.of(), NOW));

        assertThat(PoolScreen.of(view))
                .contains("StatusStale", "last changed at 2026-12-23T11:00:00Z", "#bring-the-operator-back")
                .doesNotContain("Serving", "Groups with leader", "ready)", "120 s");
    }

    @Test
    void shouldShowAPoolThatHasNoStatusYet() {
        pool.setStatus(null);
        table.setStatus(null);

        assertThat(PoolScreen.of(view(List.of(), Map.of()))).contains("StatusStale");
    }

    @Test
    void shouldExplainAQuorumLoss() throws IOException {
        StoragePool lost = Golden.read("in-pool-without-quorum.yaml", StoragePool.class);

        Golden.assertMatches("out-quorum-loss.txt", QuorumLossScreen.of(lost, "https://cluster.example.com/"));
    }

    @Test
    void shouldShowHotKeysWithoutControlCharacters() throws IOException {
        JsonNode response = new ObjectMapper().readTree(Golden.text("in-hot-keys.json"));

        Golden.assertMatches("out-hot-keys.txt", HotKeysScreen.of(response));
    }

    @Test
    void shouldReplaceTheVariablesOfAnAwsAccount() {
        ClientEnvironment environment =
                ClientEnvironment.of(URI.create("http://127.0.0.1:8000"), "us-east-1", "id", "a'; $(b)", null);
        Map<String, String> variables = new HashMap<>(Map.of("AWS_SESSION_TOKEN", "old", "HOME", "/home"));

        environment.applyTo(variables);

        assertThat(variables).doesNotContainKey("AWS_SESSION_TOKEN").containsKeys("HOME", "AWS_ENDPOINT_URL");
        assertThat(environment.script()).contains("export AWS_SECRET_ACCESS_KEY='a'\\''; $(b)'\n");
    }

    private PoolView view(List<Pod> pods, Map<String, MemberMetrics> metrics) {
        return PoolView.of(new ObservedPool(current(), pods, metrics, List.of(table), List.of(), NOW));
    }

    private CheckedPool current() {
        return new CheckedPool(pool, CheckedPool.Result.CURRENT);
    }

    private static Table migrating(String name, String phaseAndProgress) {
        return new KubernetesSerialization().unmarshal("""
                        metadata: {name: %1$s}
                        spec: {migration: {source: {tableName: prod-%1$s}}}
                        status: {migration: {phase: %2$s}}
                        """.formatted(name, phaseAndProgress), Table.class);
    }

    private static Pod pod(String zone, String state) {
        return new KubernetesSerialization().unmarshal("""
                        metadata: {name: default-%1$s-0, labels: {tepui.dev/zone: %1$s}}
                        spec: {nodeName: node-%1$s}
                        status:
                          phase: Running
                          conditions: [{type: Ready, status: "True"}]
                          containerStatuses: [{name: storage-node, restartCount: 0, state: {%2$s}}]
                        """.formatted(zone, state), Pod.class);
    }

    private static MemberMetrics metrics(int leader, long index, String more) {
        return new MemberMetrics("""
                # TYPE tepui_ready gauge
                tepui_ready 1.0
                tepui_build_info{version="0.1.0",} 1.0
                tepui_disk_total_bytes 1.073741824E10
                tepui_disk_free_bytes 8.0E9
                tepui_disk_own_bytes 2.5E9
                tepui_vector_memory_bytes NaN
                tepui_certificate_expiry_seconds{use="api",} 2.592E7
                tepui_raft_role{group="0",role="LEADER",} %d.0
                tepui_raft_role{group="1",role="FOLLOWER",} 1.0
                tepui_raft_applied_index{group="0",} %2$d.0
                tepui_raft_committed_index{group="0",} %2$d.0
                """.formatted(leader, index) + more);
    }
}
