package dev.tepui.operator.plan.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.RecoveryState;
import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.RecoverySettings;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ClusterTopology;
import dev.tepui.operator.observe.EarlierData;
import dev.tepui.operator.observe.ObservedTable;
import dev.tepui.operator.observe.RestoreOrigin;
import dev.tepui.operator.plan.CaseTable;
import dev.tepui.operator.plan.pool.TakeoverPlan;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** What the operator does with the tables that a pool holds back after a total loss. */
class TableHoldTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final Instant READY_SINCE = Instant.parse("2026-11-23T11:00:00Z");
    private static final String POINT = "backupArn: latest, time: 1764000000, definition: {TableName: orders}";
    private static final Map<String, String> STATES = Map.of(
            "free", "searched: true",
            "unread", "searched: false, problem: it needs key-1",
            "waiting", "searched: true, predecessors: [old], tables: [{name: orders, regions: []}]",
            "held", "searched: true, tables: [{name: orders, regions: [], " + POINT + "}]",
            "noBackup", "searched: true, tables: [{name: orders, regions: []}]",
            "global", "searched: true, tables: [{name: orders, regions: [west], " + POINT + "}]",
            "peerServes", "searched: true, tables: [{name: orders, regions: [west], peer: west, " + POINT + "}]");

    /**
     * The pool's state, its policy, the annotation, the spec and the result. The result is the reason for waiting, the
     * source of the restore, "plain", or "spec" for spec.restoreFrom.
     */
    private static final String CASES = """
            free       | Hold    |         |                                     | plain
            unread     | Restore |         |                                     | SearchingForPredecessor
            unread     | Hold    | Skip    |                                     | {"empty":true}
            waiting    | Restore |         |                                     | PredecessorActive
            held       |         |         |                                     | HeldForRecovery
            held       | Restore |         |                                     | {"backupArn":"latest"}
            held       | Hold    | restore |                                     | {"backupArn":"latest"}
            held       | Skip    |         |                                     | {"empty":true}
            held       | Skip    | Resore  |                                     | HeldForRecovery
            held       | Hold    |         | restoreFrom: {backupName: seed}     | HeldForRecovery
            held       | Restore |         | restoreFrom: {backupName: seed}     | {"backupArn":"latest"}
            held       | Restore | Skip    | restoreFrom: {backupName: seed}     | spec
            held       | Hold    |         | restoreFrom: {tableName: orders}    | {"backupArn":"latest"}
            noBackup   | Hold    |         | restoreFrom: {tableName: orders}    | HeldForRecovery
            noBackup   | Restore |         |                                     | HeldForRecovery
            global     | Restore |         | tableReplicas: [{regionName: west}] | HeldForRecovery
            global     | Restore |         | restoreFrom: {tableName: orders}    | HeldForRecovery
            global     | Restore | Skip    | restoreFrom: {tableName: orders}    | spec
            peerServes | Restore |         | tableReplicas: [{regionName: west}] | plain
            peerServes | Restore |         |                                     | HeldForRecovery
            """;

    @TestFactory
    Stream<DynamicTest> shouldChooseTheSourceOfAMissingTable() {
        return CaseTable.tests(CASES, cells -> check(cells[0], cells[1], cells[2], cells[3], cells[4]));
    }

    private static void check(String state, String policy, String annotation, String spec, String result) {
        Table table = table(spec);
        if (annotation != null) {
            table.getMetadata().setAnnotations(Map.of(RecoverySettings.ANNOTATION, annotation));
        }

        assertThat(describe(origin(table, policy, new NodeResponse.Ok<>(state(state)))))
                .isEqualTo(result);
    }

    /** The pool's state, its policy, the table's items, whether it has had items, and the plan. */
    @TestFactory
    Stream<DynamicTest> shouldRemoveOnlyAnUnwrittenPlaceholderThatCanBeRestored() {
        return CaseTable.tests("""
                free     | Restore | 0 | false | None
                held     | Restore | 0 | false | Remove
                held     | Restore | 1 | false | WRITTEN_BEFORE_RECOVERY
                held     | Restore | 0 | true  | WRITTEN_BEFORE_RECOVERY
                held     | Hold    | 0 | false | CREATED_BEFORE_RECOVERY
                held     | Skip    | 1 | true  | Skip
                waiting  | Restore | 0 | false | CREATED_BEFORE_RECOVERY
                noBackup | Restore | 0 | false | CREATED_BEFORE_RECOVERY
                global   | Restore | 0 | false | CREATED_BEFORE_RECOVERY
                """, TableHoldTest::checkPlaceholder);
    }

    private static void checkPlaceholder(String... cells) {
        Table table = table(null);
        table.getMetadata().setUid("uid");
        TableState empty = YAML.unmarshal(
                "--- {name: orders, id: t, status: ACTIVE, resource: uid, itemCount: " + cells[2] + "}",
                TableState.class);

        PlaceholderPlan plan = PlaceholderPlan.of(
                observed(table, cells[1], new NodeResponse.Ok<>(empty)),
                Optional.of(new NodeResponse.Ok<>(state(cells[0]))),
                Boolean.parseBoolean(cells[3]));

        assertThat(
                        plan instanceof PlaceholderPlan.Keep keep
                                ? keep.reason().name()
                                : plan.getClass().getSimpleName())
                .isEqualTo(cells[4]);
    }

    @TestFactory
    Stream<DynamicTest> shouldHoldATableThatOnlyItsStatusRemembers() {
        return CaseTable.tests("""
                poolID: old, itemCount: 0 |         |                                     | HeldForRecovery
                poolID: old, itemCount: 9 | Restore |                                     | HeldForRecovery
                poolID: old, itemCount: 9 |         | restoreFrom: {backupName: seed}     | HeldForRecovery
                poolID: old, itemCount: 9 | Skip    | restoreFrom: {backupName: seed}     | spec
                poolID: old, itemCount: 9 | Skip    |                                     | plain
                poolID: old, itemCount: 9 |         | tableReplicas: [{regionName: west}] | plain
                poolID: old, itemCount: 9 |         | tableReplicas: [{regionName: east}] | HeldForRecovery
                poolID: own, tableID: t   |         |                                     | HeldForRecovery
                poolID: own, tableID: t   |         | restoreFrom: {backupName: seed}     | spec
                tableID: t, itemCount: 0  |         |                                     | HeldForRecovery
                tableID: t, itemCount: 9  |         |                                     | HeldForRecovery
                tableStatus: CREATING     |         |                                     | plain
                """, cells -> checkStatus(cells[0], cells[1], cells[2], cells[3]));
    }

    @Test
    void shouldRetryOnlyARestoreThatHasNotFinished() {
        String spec = "restoreFrom: {backupName: seed}";
        checkStatus("tableID: t, restoreSummary: {restoreInProgress: true}", null, spec, "spec");
        checkStatus("tableID: t, restoreSummary: {restoreInProgress: false}", null, spec, "HeldForRecovery");
    }

    private static void checkStatus(String status, String policy, String spec, String result) {
        Table table = table(spec);
        table.setStatus(YAML.unmarshal("--- {" + status + "}", TableStatus.class));

        assertThat(describe(origin(table, policy, new NodeResponse.NotFound<>())))
                .isEqualTo(result);
        assertThat(describe(origin(table, policy, new NodeResponse.Ok<>(state("free")))))
                .isEqualTo(result);
        assertThat(describe(origin(table, "Restore", new NodeResponse.Ok<>(state("held")))))
                .contains("latest");
    }

    @Test
    void shouldNameTheChoices() {
        RestoreOrigin origin =
                origin(table(null), null, new NodeResponse.Ok<>(state("held"))).orElseThrow();

        assertThat(((RestoreOrigin.Unknown) origin).message())
                .contains("2025-11-24T16:00:00Z", "recovery.policy", "=Restore", "spec.restoreFrom", "=Skip");
    }

    @Test
    void shouldFollowARestoreOfAnSdkUnlessThePredecessorHasDoneItAlready() {
        Table table = table("restoreFrom: {backupName: chosen}");
        table.getMetadata().setLabels(Map.of(Labels.MANAGED_BY, Labels.OPERATOR));
        assertThat(describe(origin(table, null, new NodeResponse.Ok<>(state("held")))))
                .isEqualTo("spec");

        table.setStatus(YAML.unmarshal("tableID: of the lost pool", TableStatus.class));
        assertThat(describe(origin(table, null, new NodeResponse.Ok<>(state("held")))))
                .isEqualTo("HeldForRecovery");
    }

    @Test
    void shouldWaitForAnUnreachablePoolButNotForOneWithoutAnObjectStore() {
        assertThat(describe(origin(table(null), null, new NodeResponse.Unreachable<>("timeout"))))
                .isEqualTo("PoolUnreachable");
        assertThat(describe(origin(table(null), null, new NodeResponse.NotFound<>())))
                .isEqualTo("plain");
    }

    @Test
    void shouldApplyThePolicyToTablesWithoutAManifestAfterAGracePeriod() {
        Instant later = READY_SINCE.plusSeconds(30);

        assertThat(plan("Restore", "held", List.of(), later).create())
                .extracting(spec -> spec.tableName)
                .containsExactly("orders");
        assertThat(plan("Skip", "held", List.of(), later).skip()).containsExactly("orders");
        assertThat(List.of(
                        plan("Restore", "held", List.of(), later.minusSeconds(1)),
                        plan("Restore", "held", List.of(table(null)), later),
                        plan("Restore", "noBackup", List.of(), later),
                        plan("Skip", "held", List.of(table(null)), later),
                        plan("Skip", "waiting", List.of(), later),
                        plan("Hold", "held", List.of(), later)))
                .containsOnly(new TakeoverPlan(List.of("old"), List.of(), List.of()));
    }

    private static TakeoverPlan plan(String policy, String state, List<Table> resources, Instant now) {
        return TakeoverPlan.of(pool(policy), state(state), resources, now);
    }

    private static Optional<RestoreOrigin> origin(Table table, String policy, NodeResponse<RecoveryState> response) {
        return new TableHold(observed(table, policy, new NodeResponse.NotFound<>()), table.getSpec()).origin(response);
    }

    private static ObservedTable observed(Table table, String policy, NodeResponse<TableState> inPool) {
        StoragePool pool = pool(policy);
        Optional<RestoreOrigin> ofSpec =
                Optional.ofNullable(table.getSpec().restoreFrom).map(source -> new RestoreOrigin.Known(null));
        return new ObservedTable(
                table,
                PoolNames.of(pool),
                Optional.of(pool),
                Optional.empty(),
                Optional.of(inPool),
                null,
                false,
                EarlierData.NONE,
                ClusterTopology.NOT_READ,
                ofSpec,
                Map.of());
    }

    private static String describe(Optional<RestoreOrigin> origin) {
        return origin.map(found -> switch (found) {
                    case RestoreOrigin.Known known -> Objects.toString(known.source(), "spec");
                    case RestoreOrigin.Unknown unknown -> unknown.reason().value();
                })
                .orElse("plain");
    }

    private static RecoveryState state(String name) {
        return YAML.unmarshal("--- {" + STATES.get(name) + "}", RecoveryState.class);
    }

    private static Table table(String specOrNull) {
        return YAML.unmarshal("""
                metadata: {name: orders, namespace: shop}
                spec:
                  tableName: orders
                  %s
                """.formatted(Objects.toString(specOrNull, "")), Table.class);
    }

    private static StoragePool pool(String policyOrNull) {
        return YAML.unmarshal("""
                metadata: {name: default, namespace: shop}
                spec:
                  objectStore: {recovery: {policy: %s, lostPools: [old]}}
                  peers: [{region: west}]
                status:
                  poolID: own
                  conditions: [{type: Ready, status: "True", lastTransitionTime: "%s"}]
                """.formatted(policyOrNull, READY_SINCE), StoragePool.class);
    }
}
