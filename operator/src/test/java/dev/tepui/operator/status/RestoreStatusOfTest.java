package dev.tepui.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.RestoreInPlace;
import dev.tepui.crd.v1alpha1.RestoreSource;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.observe.ClusterTopology;
import dev.tepui.operator.observe.ConflictingTables;
import dev.tepui.operator.observe.EarlierData;
import dev.tepui.operator.observe.ObservedTable;
import dev.tepui.operator.observe.RestoreOrigin;
import dev.tepui.operator.observe.TableObserver;
import dev.tepui.operator.plan.table.RestorePlan;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the operator does about a Table's restore fields, and what it reports. */
class RestoreStatusOfTest {
    private static final RestoreSource MONDAY = new RestoreSource("arn:monday", null, null, null, null, null, null);
    private static final RestoreSource TUESDAY = new RestoreSource("arn:tuesday", null, null, null, null, null, null);
    private static final String STAGED = "staged: {requestedFor: %s, awaitedRegions: [west]}";
    private static final String LAST =
            "last: {requestedFor: old, replaces: old, serving: true, archiving: %s, switchedAt: 60}";

    private final Table table = Serialization.unmarshal("""
            apiVersion: tepui.dev/v1alpha1
            kind: Table
            metadata: {name: orders, namespace: shop, uid: uid, generation: 2}
            spec: {tableName: orders}
            """, Table.class);

    private static TableState state(String members) {
        return Serialization.unmarshal(
                "name: orders\nid: current\nstatus: ACTIVE\nresource: uid\n" + members, TableState.class);
    }

    private ObservedTable observed(String requestedId, String restores) {
        table.getSpec().restoreInPlace = requestedId == null ? null : new RestoreInPlace(MONDAY, requestedId);
        NodeResponse<TableState> inPool = new NodeResponse.Ok<>(state("restoreInPlace: {" + restores + "}"));
        return new ObservedTable(
                table,
                TableObserver.poolOf(table),
                Optional.empty(),
                Optional.of(new PoolAccess("default", "uid", List.of("default-a-0"), 1, "secret", null)),
                Optional.of(inPool),
                ConflictingTables.of(table, List.of(), Optional.of("uid"), false),
                false,
                EarlierData.NONE,
                ClusterTopology.NOT_READ,
                RestoreOrigin.of(table, inPool, null),
                Map.of());
    }

    private static List<String> conditions(ObservedTable observed, NodeResponse<TableState> response) {
        TableStatus status = new TableStatus();
        RestoreStatusOf.add(status, observed, Optional.ofNullable(response), Instant.EPOCH);
        return status.conditions.stream()
                .map(one -> one.getType() + "=" + one.getStatus() + " " + one.getReason())
                .toList();
    }

    private void recordStatus(ObservedTable observed, Optional<NodeResponse<TableState>> response) {
        TableStatus status = new TableStatus();
        RestoreStatusOf.add(status, observed, response, Instant.EPOCH);
        table.setStatus(status);
    }

    @Test
    void shouldBeginOnlyForTheTableIdInTheRequest() {
        assertThat(RestorePlan.of(observed("current", "")))
                .isInstanceOfSatisfying(
                        RestorePlan.Begin.class,
                        begin -> assertThat(begin.source())
                                .isEqualTo(JsonNodeFactory.instance.objectNode().put("backupArn", "arn:monday")));

        ObservedTable afterTotalLoss = observed("lost", "");
        assertThat(RestorePlan.of(afterTotalLoss)).isEqualTo(new RestorePlan.None());
        assertThat(conditions(afterTotalLoss, null)).containsExactly("RestoredInPlace=False TableIDMismatch");
    }

    @Test
    void shouldCancelOnlyARestoreOfThisRegion() {
        assertThat(RestorePlan.of(observed(null, STAGED.formatted("current")))).isInstanceOf(RestorePlan.Cancel.class);

        ObservedTable following = observed(null, STAGED.formatted("elsewhere"));
        assertThat(RestorePlan.of(following)).isEqualTo(new RestorePlan.None());
        assertThat(conditions(following, null))
                .containsExactly("Reconciling=True Restoring", "RestoredInPlace=False Restoring");
    }

    @Test
    void shouldCancelForAnUnresolvedSourceOnlyIfItHasChanged() {
        ObservedTable staging = observed("current", STAGED.formatted("current"));
        recordStatus(staging, staging.inPool());
        ObservedTable unresolved = staging.with(
                Optional.of(new RestoreOrigin.Unknown(ConditionReason.RESTORE_SOURCE_NOT_READY, "no listing")));
        recordStatus(unresolved, Optional.empty());
        assertThat(RestorePlan.of(unresolved)).isEqualTo(new RestorePlan.None());

        table.getSpec().restoreInPlace = new RestoreInPlace(TUESDAY, "current");
        assertThat(RestorePlan.of(unresolved)).isInstanceOf(RestorePlan.Cancel.class);
    }

    @Test
    void shouldReconcileUntilTheRestoreCanBeUndone() {
        assertThat(conditions(observed("old", LAST.formatted(true)), null))
                .containsExactly("Reconciling=True Restoring", "RestoredInPlace=True Restored");
        assertThat(conditions(observed("old", LAST.formatted(false)), null))
                .containsExactly("RestoredInPlace=True Restored");
    }

    @Test
    void shouldNotReportAnEarlierRestoreAsTheRequestedOne() {
        assertThat(conditions(observed("current", LAST.formatted(false)), new NodeResponse.Invalid<>("no such time")))
                .containsExactly("Reconciling=True Rejected", "RestoredInPlace=False Rejected");
    }

    @Test
    void shouldReportASourceThatChangedTooLateForTheSwitch() {
        ObservedTable staging =
                observed("old", STAGED.formatted("old")).with(Optional.of(new RestoreOrigin.Known(null)));
        recordStatus(staging, staging.inPool());
        ObservedTable switched = observed("old", LAST.formatted(false));
        assertThat(conditions(switched, null)).containsExactly("RestoredInPlace=True Restored");

        table.getSpec().restoreInPlace = new RestoreInPlace(TUESDAY, "old");
        recordStatus(staging, Optional.of(new NodeResponse.Conflict<>("the table has another ID")));
        recordStatus(switched, Optional.empty());

        assertThat(table.getStatus().restoreInPlace.from()).isEqualTo(MONDAY);
        assertThat(conditions(switched, null)).containsExactly("RestoredInPlace=False TableIDMismatch");
    }

    @Test
    void shouldNeverActOnRestoreFromAndWarnWhenItChanges() {
        table.getSpec().restoreFrom = MONDAY;
        assertThat(RestorePlan.of(observed(null, ""))).isEqualTo(new RestorePlan.None());
        assertThat(RestoreStatusOf.ignoredRestoreFrom(table, state(""))).isPresent();

        TableStatus status = new TableStatus();
        status.tableID = "current";
        status.restoredFrom = RestoreStatusOf.restoredFrom(table, state("restore: {percent: 0}"));
        table.setStatus(status);
        assertThat(RestoreStatusOf.ignoredRestoreFrom(table, state(""))).isEmpty();

        table.getSpec().restoreFrom = TUESDAY;
        assertThat(RestoreStatusOf.ignoredRestoreFrom(table, state(""))).isPresent();
    }
}
