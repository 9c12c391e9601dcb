package dev.tepui.operator.plan.table;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.KeptState;
import dev.tepui.admin.TableState;
import dev.tepui.crd.definition.EffectiveDefinition;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.desired.BackupResource;
import dev.tepui.operator.desired.DeletionNote;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.observe.ClusterTopology;
import dev.tepui.operator.observe.ConflictingTables;
import dev.tepui.operator.observe.EarlierData;
import dev.tepui.operator.observe.ObservedBackup;
import dev.tepui.operator.observe.ObservedTable;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UndoPlanTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final PoolNames POOL = new PoolNames("shop", "default");
    private static final Optional<PoolAccess> ACCESS =
            Optional.of(new PoolAccess("default", "id", List.of("a"), 8020, "secret", null));
    private static final String RESTORED = "{spec: {restoreFrom: {backupName: monday}}}";
    private static final String REQUESTED = "{metadata: {annotations: {tepui.dev/created-by-request: first}}}";

    /** The Table {@code orders}, with the fields that a change overrides. */
    private static Table table(String change) {
        return resource("""
                metadata: {namespace: shop, name: orders, uid: new}
                spec:
                  tableName: orders
                  attributeDefinitions: [{attributeName: id, attributeType: S}]
                  keySchema: [{attributeName: id, keyType: HASH}]
                """, change, Table.class);
    }

    private static Backup backup(String change) {
        return resource(
                "{metadata: {name: weekly, uid: new}, spec: {tableName: orders, backupName: weekly}}",
                change,
                Backup.class);
    }

    private static <T> T resource(String base, String change, Class<T> type) {
        ObjectNode resource = YAML.unmarshal("---\n" + base, ObjectNode.class);
        YAML.unmarshal("---\n" + change, ObjectNode.class)
                .forEachEntry(
                        (part, fields) -> resource.withObjectProperty(part).setAll((ObjectNode) fields));
        return YAML.convertValue(resource, type);
    }

    private static KeptState kept(String id, Table deleted, Double evictedAt) {
        ObjectNode definition =
                evictedAt == null ? EffectiveDefinition.of(deleted.getSpec()).definition() : null;
        String name = deleted.getSpec().tableName;
        return new KeptState(
                KeptState.Kind.TABLE,
                id,
                name,
                name,
                null,
                DeletionNote.of(deleted).text(),
                1,
                2,
                evictedAt,
                definition);
    }

    private static UndoPlan plan(Table table, NodeResponse<TableState> inPool, NodeResponse<List<KeptState>> kept) {
        ObservedTable observed = new ObservedTable(
                table,
                POOL,
                Optional.empty(),
                ACCESS,
                Optional.of(inPool),
                new ConflictingTables(Optional.empty(), Optional.empty(), false),
                false,
                EarlierData.NONE,
                ClusterTopology.NOT_READ,
                Optional.empty(),
                Map.of());
        return UndoPlan.of(observed, access -> kept);
    }

    private static String plan(Table table, KeptState... kept) {
        return describe(plan(table, new NodeResponse.NotFound<>(), new NodeResponse.Ok<>(List.of(kept))));
    }

    private static String describe(UndoPlan plan) {
        return switch (plan) {
            case UndoPlan.None none -> "new";
            case UndoPlan.Undo undo -> undo.kept().id();
            case UndoPlan.Wait wait -> wait.reason().value();
        };
    }

    @Test
    void shouldBringBackATableUnlessTheManifestAsksForOtherData() {
        assertPlan("{}", "{}", "kept");
        assertPlan("{}", "{metadata: {name: renamed}}", "kept");
        assertPlan("{}", "{spec: {tableName: carts}}", "new");
        assertPlan("{}", "{spec: {attributeDefinitions: [{attributeName: id, attributeType: B}]}}", "new");
        assertPlan("{}", "{spec: {keySchema: [{attributeName: pk, keyType: HASH}]}}", "new");
        assertPlan("{}", "{status: {tableID: kept}}", "kept");
        assertPlan("{}", "{status: {tableID: later}}", "new");
        assertPlan("{}", "{spec: {migration: {source: {tableName: orders, region: eu-west-1}}}}", "new");
        assertPlan("{}", RESTORED, "new");
        assertPlan(RESTORED, RESTORED, "kept");
        assertPlan(RESTORED, "{}", "kept");
        assertPlan(RESTORED, "{spec: {restoreFrom: {backupName: tuesday}}}", "new");
        assertPlan("{}", REQUESTED, "new");
        assertPlan(REQUESTED, REQUESTED, "kept");
        assertPlan(REQUESTED, "{}", "kept");
        assertPlan(REQUESTED, "{metadata: {annotations: {tepui.dev/created-by-request: second}}}", "new");
    }

    private static void assertPlan(String deleted, String applied, String expected) {
        assertThat(plan(table(applied), kept("kept", table(deleted), null)))
                .as("%s after %s", applied, deleted)
                .isEqualTo(expected);
    }

    @Test
    void shouldBringBackTheNewestTableWithTheKeySchema() {
        Table otherKey = table("{spec: {attributeDefinitions: [{attributeName: id, attributeType: B}]}}");

        assertThat(plan(
                        table("{}"),
                        kept("old", table("{}"), 5.0),
                        kept("older", table("{}"), null),
                        kept("newer", table("{}"), null),
                        kept("other", otherKey, null)))
                .isEqualTo("newer");
    }

    @Test
    void shouldNotCreateAnEmptyTableInThePlaceOfAnEvictedOne() {
        KeptState evicted = kept("kept", table("{}"), 5.0);

        assertThat(plan(table("{}"), evicted)).isEqualTo("UndoBlocked");
        assertThat(plan(table(RESTORED), evicted)).isEqualTo("new");
        assertThat(plan(table(REQUESTED), evicted)).isEqualTo("new");
    }

    @Test
    void shouldNotCreateATableWhileThePoolDoesNotReportWhatItKeeps() {
        assertThat(describe(
                        plan(table("{}"), new NodeResponse.NotFound<>(), new NodeResponse.Unreachable<>("timeout"))))
                .isEqualTo("PoolUnreachable");
    }

    @Test
    void shouldReplaceNoTableThatHasTheName() {
        assertThat(planBeside("kept", "DELETING")).isEqualTo("kept");
        assertThat(planBeside("other", "DELETING")).isEqualTo("new");
        assertThat(planBeside("other", "ACTIVE")).isEqualTo("new");
    }

    private static String planBeside(String id, String status) {
        TableState state = YAML.unmarshal("id: " + id + "\nstatus: " + status, TableState.class);
        return describe(plan(
                table("{}"),
                new NodeResponse.Ok<>(state),
                new NodeResponse.Ok<>(List.of(kept("kept", table("{}"), null)))));
    }

    @Test
    void shouldBringBackABackupUnlessTheManifestAsksForAnother() {
        assertThat(plan(backup("{}"))).isEqualTo("kept");
        assertThat(plan(backup("{metadata: {name: renamed}}"))).isEqualTo("kept");
        assertThat(plan(backup("{spec: {backupName: daily}}"))).isEqualTo("new");
        assertThat(plan(backup("{spec: {tableName: carts}}"))).isEqualTo("new");
        assertThat(plan(backup(REQUESTED))).isEqualTo("new");
        assertThat(plan(backup("{metadata: {annotations: {tepui.dev/backup-arn: backup/kept}}}")))
                .isEqualTo("kept");
        assertThat(plan(backup("{metadata: {annotations: {tepui.dev/backup-arn: backup/other}}}")))
                .isEqualTo("new");
    }

    @Test
    void shouldNotUndoADeletionForAResourceThatTheOperatorHasJustCreated() {
        assertThat(plan(BackupResource.ofArn(Tenancy.ofOwner(POOL), "weekly", "backup/kept", "orders", "weekly")))
                .isEqualTo("new");
    }

    private static String plan(Backup backup) {
        KeptState kept = new KeptState(
                KeptState.Kind.BACKUP,
                "kept",
                "weekly",
                "orders",
                null,
                DeletionNote.of(backup("{}")).text(),
                1,
                2,
                null,
                null);
        ObservedBackup observed = new ObservedBackup(
                backup, POOL, Optional.empty(), ACCESS, Optional.of(new NodeResponse.NotFound<>()), false);
        return describe(UndoPlan.of(observed, access -> new NodeResponse.Ok<>(List.of(kept))));
    }
}
