package dev.tepui.operator.golden;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.AdminCodec;
import dev.tepui.admin.BackupState;
import dev.tepui.admin.TableState;
import dev.tepui.crd.definition.CreateTableRequest;
import dev.tepui.crd.definition.EffectiveDefinition;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.operator.desired.TableFromCreateTable;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Ports;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.FakeNodeClient;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.nodeclient.TableDeclaration;
import dev.tepui.operator.observe.ClusterTopology;
import dev.tepui.operator.observe.ConflictingTables;
import dev.tepui.operator.observe.DataVolume;
import dev.tepui.operator.observe.EarlierData;
import dev.tepui.operator.observe.ObservedTable;
import dev.tepui.operator.observe.ObservedTableDeletion;
import dev.tepui.operator.observe.ResourceRename;
import dev.tepui.operator.observe.RestoreOrigin;
import dev.tepui.operator.observe.TableObserver;
import dev.tepui.operator.plan.table.TableDeletion;
import dev.tepui.operator.plan.table.TablePlan;
import dev.tepui.operator.status.MigrationStatusOf;
import dev.tepui.operator.status.Notice;
import dev.tepui.operator.status.TableStatusOf;
import io.fabric8.kubernetes.api.model.Namespace;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Golden tests for Tables, one directory per case.
 *
 * <p>Inputs: {@code in-table}, {@code in-pool}, the table in the pool ({@code in-catalogue}), another existing resource
 * that owns it ({@code in-owner}), another resource that claims it ({@code in-heir}), a terminating namespace
 * ({@code in-namespace}), the problems of its Secrets ({@code in-secrets}), the volumes and another Table of an earlier
 * pool ({@code in-volumes}, {@code in-neighbour}), the circumstances of a deletion ({@code in-undo-period},
 * {@code in-abandoned}, {@code in-kept}), and optionally a file with the pool's rejection of the declaration.
 *
 * <p>Outputs: the definition, the declaration if it contains more ({@code declared}), the declared {@code sinks},
 * {@code autoscaling} and {@code migration}, a shorter {@code poll} interval, the plan or deletion plan, the status and
 * the events. The cases in {@code createtable} convert an SDK request to a resource and back.
 */
class TableGoldenTest {
    private static final Instant NOW = Instant.parse("2026-11-23T12:00:00Z");
    private static final ResourceRename RENAMING =
            new ResourceRename(Duration.ofSeconds(10), Clock.fixed(NOW, ZoneOffset.UTC));
    private static final ObjectMapper JSON = new ObjectMapper();

    @TestFactory
    Stream<DynamicTest> shouldComputePlanAndStatus() {
        return GoldenFiles.cases("table").map(files -> DynamicTest.dynamicTest(files.name(), () -> run(files)));
    }

    @TestFactory
    Stream<DynamicTest> shouldConvertBothWays() {
        return GoldenFiles.cases("createtable")
                .map(files -> DynamicTest.dynamicTest(files.name(), () -> convert(files)));
    }

    private static void run(GoldenFiles files) throws Exception {
        Table table = files.input("table", Table.class);
        ObservedTable observed = observed(files, table);
        EffectiveDefinition effective = EffectiveDefinition.of(table.getSpec());
        Map<String, Object> outputs = new TreeMap<>();
        outputs.put("definition", effective.definition());
        if (table.getMetadata().getDeletionTimestamp() != null) {
            ObservedTableDeletion circumstances = new ObservedTableDeletion(
                    files.undoPeriod(),
                    files.optionalInput("abandoned", Boolean.class).orElse(false),
                    files.optionalInput("kept", Boolean.class).orElse(false));
            TableDeletion deletion = TableDeletion.of(observed, effective, circumstances);
            if (deletion instanceof TableDeletion.Drain drain) {
                outputs.put("status", TableStatusOf.draining(table, drain.state(), Optional.empty(), NOW));
                drain.change().flatMap(TableDeclaration::streamSinks).ifPresent(sinks -> outputs.put("sinks", sinks));
            } else {
                outputs.put("deletion", Map.of("decision", deletion.toString()));
            }
            files.check(outputs);
            return;
        }
        if (observed.isPoolBrieflyUnreachable()) {
            outputs.put("plan", Map.of("plan", "nothing, until the pool responds"));
            files.check(outputs);
            return;
        }
        Optional<StoragePoolSpec> template =
                files.optionalInput("create-pools", Boolean.class).orElse(true)
                        ? Optional.of(new StoragePoolSpec())
                        : Optional.empty();
        TablePlan plan = TablePlan.of(observed, effective, new TablePlan.DefaultPools(template, NOW, Optional.empty()));
        Optional<NodeResponse<TableState>> declared = declare(plan, files.optionalInput("answer", ObjectNode.class));
        TableStatus status = TableStatusOf.compute(observed, plan, declared, effective, NOW);
        outputs.put("plan", plan(plan));
        if (plan instanceof TablePlan.Declare declare
                && !declare.table().definition().equals(effective.definition())) {
            outputs.put("declared", declare.table().definition());
        }
        if (plan instanceof TablePlan.Declare declare
                && declare.table().streamSinks().isPresent()) {
            outputs.put("sinks", declare.table().streamSinks().get());
        }
        if (plan instanceof TablePlan.Declare declare && table.getSpec().autoscaling != null) {
            outputs.put("autoscaling", declare.table().autoscaling().orElseThrow());
        }
        if (plan instanceof TablePlan.Declare declare
                && declare.table().restoreFrom().isPresent()) {
            outputs.put("source", declare.table().restoreFrom().get());
        }
        if (plan instanceof TablePlan.Declare declare) {
            declare.table().migration().ifPresent(migration -> outputs.put("migration", migration));
        }
        MigrationStatusOf.pollInterval(status, NOW).ifPresent(interval -> outputs.put("poll", interval.toString()));
        if (plan instanceof TablePlan.CreatePool create) {
            outputs.put("pool", create.pool());
        }
        outputs.put("status", status);
        List<Notice> events = new ArrayList<>(TableStatusOf.notices(table, status));
        TableStatusOf.adopted(plan, declared).ifPresent(events::add);
        outputs.put("events", events);
        files.check(outputs);
    }

    private static Map<String, String> plan(TablePlan plan) {
        Map<String, String> members =
                new TreeMap<>(Map.of("plan", plan.getClass().getSimpleName()));
        if (plan instanceof TablePlan.Declare declare) {
            declare.table().owner().takes().ifPresent(id -> members.put("takes", id));
        }
        return members;
    }

    private static Optional<NodeResponse<TableState>> declare(TablePlan plan, Optional<ObjectNode> rejection) {
        if (!(plan instanceof TablePlan.Declare declare)) {
            return Optional.empty();
        }
        if (rejection.isPresent() && !rejection.get().has("policies")) {
            return rejection.map(TableGoldenTest::rejection);
        }
        FakeNodeClient nodes = new FakeNodeClient();
        declare.before().ifPresent(state -> nodes.tables.put(declare.table().name(), state));
        NodeResponse<TableState> response = nodes.putTable(declare.access(), declare.table());
        return Optional.of(
                rejection.map(policies -> serving(response, policies)).orElse(response));
    }

    /** The table is serving, but with different policies from those in the declaration. */
    private static NodeResponse<TableState> serving(NodeResponse<TableState> response, ObjectNode policies) {
        byte[] json = AdminCodec.write(((NodeResponse.Ok<TableState>) response).value());
        ObjectNode state = AdminCodec.readResponse(json, ObjectNode.class);
        state.setAll(policies);
        return new NodeResponse.Ok<>(JSON.convertValue(state, TableState.class));
    }

    private static NodeResponse<TableState> rejection(ObjectNode response) {
        if (response.has("unreachable")) {
            return new NodeResponse.Unreachable<>("refused");
        }
        if (response.has("notFound")) {
            return new NodeResponse.NotFound<>();
        }
        return response.has("invalid")
                ? new NodeResponse.Invalid<>(response.get("invalid").asText())
                : new NodeResponse.Conflict<>(response.get("conflict").asText());
    }

    private static ObservedTable observed(GoldenFiles files, Table table) {
        Optional<StoragePool> pool = files.optionalInput("pool", StoragePool.class);
        Optional<NodeResponse<TableState>> inPool =
                pool.filter(Member::haveSupportedVersion).isPresent()
                        ? Optional.of(files.optionalInput("catalogue", ObjectNode.class)
                                .map(TableGoldenTest::answer)
                                .orElseGet(NodeResponse.NotFound::new))
                        : Optional.empty();
        Optional<PoolAccess> access = pool.map(
                found -> new PoolAccess("default", "uid", List.of("default-a-0"), Ports.ADMIN, "secret", null));
        List<String> zones =
                files.optionalInput("zones", String[].class).map(List::of).orElse(List.of());
        Optional<String> owner = inPool.filter(NodeResponse.Ok.class::isInstance)
                .map(response ->
                        ((NodeResponse.Ok<TableState>) response).value().resource());
        List<Table> others = Stream.of("owner", "heir")
                .flatMap(other -> files.optionalInput(other, Table.class).stream())
                .toList();
        ConflictingTables namesakes = ConflictingTables.of(table, others, owner, RENAMING.isPossible(table));
        boolean namespaceGoes =
                files.optionalInput("namespace", Namespace.class).isPresent();
        Optional<RestoreOrigin> origin =
                inPool.flatMap(response -> RestoreOrigin.of(table, response, new Sources(files)));
        Map<String, String> secretProblems = new TreeMap<>();
        files.optionalInput("secrets", ObjectNode.class)
                .ifPresent(
                        problems -> problems.forEachEntry((secret, text) -> secretProblems.put(secret, text.asText())));
        return new ObservedTable(
                table,
                TableObserver.poolOf(table),
                pool,
                access,
                inPool,
                namesakes,
                namespaceGoes,
                EarlierData.of(
                        TableObserver.poolOf(table),
                        files.optionalInput("volumes", DataVolume[].class)
                                .map(volumes -> Stream.of(volumes)
                                        .map(volume -> new DataVolume(
                                                volume.object(),
                                                volume.zone(),
                                                volume.cell(),
                                                volume.released(),
                                                volume.kept(),
                                                Optional.empty()))
                                        .toList())
                                .orElse(List.of()),
                        Stream.concat(Stream.of(table), files.optionalInput("neighbour", Table.class).stream())
                                .toList()),
                new ClusterTopology(zones, zones.size()),
                origin,
                secretProblems);
    }

    /**
     * The sources that {@code spec.restoreFrom} can name: {@code in-backup}, {@code in-source}, and the pool's
     * {@code in-backups}.
     */
    private record Sources(GoldenFiles files) implements RestoreOrigin.Sources {
        @Override
        public Optional<Backup> backup(String name) {
            return files.optionalInput("backup", Backup.class);
        }

        @Override
        public Optional<Table> table(String name) {
            return files.optionalInput("source", Table.class);
        }

        @Override
        public NodeResponse<List<BackupState>> backups() {
            return new NodeResponse.Ok<>(List.of(files.input("backups", BackupState[].class)));
        }
    }

    private static NodeResponse<TableState> answer(ObjectNode catalogue) {
        return catalogue.has("unreachable")
                ? new NodeResponse.Unreachable<>("refused")
                : new NodeResponse.Ok<>(JSON.convertValue(catalogue, TableState.class));
    }

    private static void convert(GoldenFiles files) throws Exception {
        ObjectNode request = files.input("request", ObjectNode.class);
        Tenancy pool = Tenancy.ofOwner(new PoolNames("shop", PoolNames.DEFAULT_POOL));
        Table table = TableFromCreateTable.resource(pool, "orders", TableFromCreateTable.spec(request));
        files.check(Map.of("table", table, "request", CreateTableRequest.of(table.getSpec())));
    }
}
