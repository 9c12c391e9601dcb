package dev.tepui.operator.golden;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.BackupState;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.BackupStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.Ports;
import dev.tepui.operator.nodeclient.FakeNodeClient;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.observe.BackupObserver;
import dev.tepui.operator.observe.ObservedBackup;
import dev.tepui.operator.plan.backup.BackupDeletion;
import dev.tepui.operator.plan.backup.BackupPlan;
import dev.tepui.operator.status.BackupStatusOf;
import dev.tepui.operator.status.Notice;
import io.fabric8.kubernetes.api.model.Namespace;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Golden tests for Backups, one directory per case. Inputs: {@code in-backup}, {@code in-pool}, the pool's backups
 * ({@code in-backups}), a terminating namespace ({@code in-namespace}), and optionally a file with the pool's rejection
 * of the backup. Outputs: the plan or deletion plan, the status and the events.
 */
class BackupGoldenTest {
    private static final Instant NOW = Instant.parse("2026-11-23T12:00:00Z");

    @TestFactory
    Stream<DynamicTest> shouldComputePlanAndStatus() {
        return GoldenFiles.cases("backup").map(files -> DynamicTest.dynamicTest(files.name(), () -> run(files)));
    }

    private static void run(GoldenFiles files) throws Exception {
        ObservedBackup observed = observed(files);
        if (observed.backup().getMetadata().getDeletionTimestamp() != null) {
            files.check(Map.of(
                    "deletion",
                    Map.of(
                            "decision",
                            BackupDeletion.of(observed, files.undoPeriod()).toString())));
            return;
        }
        if (observed.isAvailableInUnreachablePool()) {
            files.check(Map.of("plan", Map.of("plan", "nothing, until the pool responds")));
            return;
        }
        BackupPlan plan = BackupPlan.of(observed);
        Optional<NodeResponse<BackupState>> begun = begin(plan, files.optionalInput("answer", ObjectNode.class));
        BackupStatus status = BackupStatusOf.compute(observed, plan, begun, NOW);

        Map<String, Object> outputs = new TreeMap<>();
        outputs.put("plan", Map.of("plan", plan.getClass().getSimpleName()));
        outputs.put("status", status);
        outputs.put("events", Notice.between(observed.backup().getStatus(), status));
        files.check(outputs);
    }

    private static Optional<NodeResponse<BackupState>> begin(BackupPlan plan, Optional<ObjectNode> rejection) {
        if (!(plan instanceof BackupPlan.Begin begin)) {
            return Optional.empty();
        }
        if (rejection.isPresent()) {
            return rejection.map(BackupGoldenTest::rejection);
        }
        FakeNodeClient nodes = new FakeNodeClient();
        nodes.tables.put(begin.tableName(), null);
        return Optional.of(nodes.createBackup(begin.access(), begin.tableName(), begin.name(), begin.resource()));
    }

    private static NodeResponse<BackupState> rejection(ObjectNode response) {
        if (response.has("invalid")) {
            return new NodeResponse.Invalid<>(response.get("invalid").asText());
        }
        return response.has("unavailable")
                ? new NodeResponse.Unreachable<>(response.get("unavailable").asText())
                : new NodeResponse.NotFound<>();
    }

    private static ObservedBackup observed(GoldenFiles files) {
        Backup backup = files.input("backup", Backup.class);
        Optional<StoragePool> pool = files.optionalInput("pool", StoragePool.class);
        Optional<PoolAccess> access = pool.map(
                found -> new PoolAccess("default", "uid", List.of("default-a-0"), Ports.ADMIN, "secret", null));
        Optional<NodeResponse<BackupState>> inPool = pool.filter(Member::haveSupportedVersion)
                .map(knows -> ObservedBackup.find(
                        backup,
                        files.optionalInput("backups", BackupState[].class)
                                .<NodeResponse<List<BackupState>>>map(all -> new NodeResponse.Ok<>(List.of(all)))
                                .orElseGet(() -> new NodeResponse.Unreachable<>("refused"))));
        boolean namespaceGoes =
                files.optionalInput("namespace", Namespace.class).isPresent();
        return new ObservedBackup(backup, BackupObserver.poolOf(backup), pool, access, inPool, namespaceGoes);
    }
}
