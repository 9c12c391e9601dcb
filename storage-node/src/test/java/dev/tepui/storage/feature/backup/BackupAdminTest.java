package dev.tepui.storage.feature.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.Bodies;
import dev.tepui.storage.admin.AdminJson;
import dev.tepui.storage.admin.AdminResponse;
import dev.tepui.storage.admin.FullTableStates;
import dev.tepui.storage.admin.TableAdmin;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.control.catalogue.ReplicatedTables;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.simulation.MachineGroups;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.testing.GoldenFile;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the backup responses against golden files that the operator's tests also read. */
class BackupAdminTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/admin");
    private static final long NOW_MILLIS = 1_764_000_060_000L;

    private final MachineGroups groups = new MachineGroups(2);
    private final ReplicatedTables tables = new ReplicatedTables(
            groups,
            () -> CompletableFuture.completedFuture(0L),
            new ReplicatedTables.Follower(groups::catalogue, () -> 0),
            new VirtualTime(),
            new ReplicatedTables.Identity(
                    () -> new UUID(1, 2), FakePoolTime.of(() -> NOW_MILLIS), () -> "pool", "us-east-1"));
    private final Backups backups = new Backups(
            groups,
            () -> "pool",
            true,
            () -> groups.catalogue().poolVersion(),
            FakePoolTime.of(() -> NOW_MILLIS),
            () -> 1);
    private final BackupAdmin admin = new BackupAdmin(tables, groups, backups, "us-east-1");
    private final TableAdmin tableAdmin = new TableAdmin(
            tables,
            backups,
            FullTableStates.of(() -> null, groups, FakePoolTime.of(() -> NOW_MILLIS), groups::catalogue),
            new TableDefinitionJson(ApiModel.load(TableDefinitionJson.OPERATIONS)));

    @BeforeEach
    void declareSales() {
        TableDefinition sales = new TableDefinition(
                "sales",
                List.of(new TableDefinition.AttributeDefinition("customer", TableDefinition.KeyType.S)),
                List.of(new TableDefinition.KeyElement("customer", TableDefinition.Role.HASH)),
                List.of(),
                List.of(),
                TableDefinition.BillingMode.PAY_PER_REQUEST,
                null,
                TableDefinition.Options.NONE.withContinuousBackups(new ContinuousBackupsSpecification(true, 7)));
        tables.declare(sales, null);
        settle();
    }

    private Table sales() {
        return groups.catalogue().get("sales");
    }

    private void settle() {
        new ConsumerPropagationStep(groups, () -> false).take(sales());
    }

    private static AdminResponse respond(CompletionStage<AdminResponse> response) {
        return response.toCompletableFuture().join();
    }

    private static String read(String name) throws IOException {
        return Files.readString(GOLDEN.resolve(name));
    }

    private static void assertGolden(CompletionStage<AdminResponse> response, String name) throws IOException {
        assertThat(respond(response).status()).isEqualTo(200);
        JsonObject body = new JsonObject(Buffer.buffer(respond(response).body()));
        GoldenFile.assertMatches(GOLDEN.resolve(name), body.encodePrettily() + "\n");
    }

    private CompletionStage<AdminResponse> post() throws IOException {
        JsonObject body = new JsonObject(read("post-backup.json"));
        return admin.post(new Bodies.BackupRequest("sales", body.getString("name"), body.getString("resource")), null);
    }

    private AdminResponse putRestored() throws IOException {
        return respond(tableAdmin.put("orders", AdminJson.putTable(Buffer.buffer(read("put-table-restored.json")))));
    }

    @Test
    void shouldCreateShowAndDeleteBackups() throws IOException {
        AdminResponse begun = respond(post());
        assertThat(begun.status()).isEqualTo(200);
        assertThat(respond(post()).body()).as("the same resource").isEqualTo(begun.body());
        settle();
        String archive =
                groups.catalogue().backups().firstEntry().getValue().archive().name();
        groups.apply(
                1,
                new Command.NoteFailure(
                        sales().number(), ArchiveProgress.captureOf(archive), "bucket backups: access denied"));
        assertGolden(admin.list(Account.OWNER), "backups-creating.json");

        String id = groups.catalogue().backups().firstKey();
        groups.apply(Replica.CATALOGUE, new Command.FinishBackup(id, NOW_MILLIS + 60_000, 3, 4_096, List.of()));
        assertGolden(admin.list(Account.OWNER), "backups.json");

        assertThat(respond(admin.delete(Account.OWNER, id)).status()).isEqualTo(200);
        assertThat(respond(admin.delete(Account.OWNER, id)).status()).isEqualTo(404);
        assertThat(groups.catalogue().backups()).isEmpty();
    }

    @Test
    void shouldShowTheRecoveryWindow() throws IOException {
        ArchiveProgress progress = new ArchiveProgress(
                sales().number(),
                sales().continuousBackups().archive(),
                Position.START,
                NOW_MILLIS + 2_000,
                NOW_MILLIS + 300_000,
                0,
                0);
        groups.applyToAll(new Command.NoteArchived(List.of(progress)));

        assertGolden(tableAdmin.get("sales"), "table-state-with-backups.json");
    }

    @Test
    void shouldShowRestoreProgress() throws IOException {
        assertThat(putRestored().status()).as("no such backup").isEqualTo(404);
        post();
        assertThat(putRestored().status()).as("being made").isEqualTo(409);
        String id = groups.catalogue().backups().firstKey();
        groups.apply(Replica.CATALOGUE, new Command.FinishBackup(id, NOW_MILLIS + 60_000, 3, 4_096, List.of()));

        assertThat(putRestored().status()).isEqualTo(200);
        Job job = groups.catalogue().jobs().firstEntry().getValue();
        groups.apply(Replica.CATALOGUE, new Command.FinishPart(job.id(), 0, Job.Counts.NONE));
        Job.Failure failure = new Job.Failure("UNAVAILABLE", "bucket backups: connection refused");
        groups.apply(Replica.CATALOGUE, new Command.HoldUpJob(job.id(), failure));

        assertGolden(tableAdmin.get("orders"), "table-state-restored.json");
        assertThat(putRestored().status()).as("once more").isEqualTo(200);
        assertThat(groups.catalogue().jobs()).hasSize(1);
    }
}
