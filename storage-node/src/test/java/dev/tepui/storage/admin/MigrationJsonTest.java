package dev.tepui.storage.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.tepui.storage.feature.migration.session.MigrationSession;
import dev.tepui.storage.feature.migration.session.Migrations;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.migration.MigrationCheckpoint;
import dev.tepui.storage.model.migration.MigrationProgress;
import dev.tepui.storage.model.pool.PoolVersion;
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
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a migration in the admin API. */
class MigrationJsonTest {

    private static final Path GOLDEN = Path.of("src/test/resources/golden/admin");
    private static final long NOW_MILLIS = 1_764_000_060_000L;
    private static final TableDefinitionJson DEFINITIONS =
            new TableDefinitionJson(ApiModel.load(TableDefinitionJson.OPERATIONS));

    private static final MigrationProgress PROGRESS = new MigrationProgress(
            MigrationProgress.Phase.FOLLOWING,
            "Following the source's stream.",
            new MigrationProgress.Copied(1_000, 990, 8, 8),
            42,
            NOW_MILLIS - 3_500,
            0,
            NOW_MILLIS - 4_000,
            true,
            new MigrationProgress.Verification("v1", NOW_MILLIS - 30_000, 1_000, 2, 2),
            new MigrationProgress.Problem("Throttled", "The source throttles reads."));

    private final MachineGroups groups = new MachineGroups(2);
    private long nowMillis = NOW_MILLIS;
    private final ReplicatedTables tables = new ReplicatedTables(
            groups,
            () -> CompletableFuture.completedFuture(0L),
            new ReplicatedTables.Follower(groups::catalogue, () -> 0),
            new VirtualTime(),
            new ReplicatedTables.Identity(
                    () -> new UUID(1, 2), FakePoolTime.of(() -> NOW_MILLIS), () -> "pool", "us-east-1"));
    private final TableAdmin admin = new TableAdmin(
            tables,
            new Backups(
                    groups, () -> "pool", false, () -> PoolVersion.NEWEST, FakePoolTime.of(() -> NOW_MILLIS), () -> 1),
            FullTableStates.of(() -> null, groups, FakePoolTime.of(() -> nowMillis), groups::catalogue),
            DEFINITIONS);

    private static JsonObject manifest() throws IOException {
        return new JsonObject(Files.readString(GOLDEN.resolve("put-table-with-migration.json")));
    }

    private static <T> T done(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private JsonObject put(JsonObject body) {
        return new JsonObject(Buffer.buffer(
                done(admin.put("orders", AdminJson.putTable(body.toBuffer()))).body()));
    }

    private JsonObject state() {
        return new JsonObject(Buffer.buffer(done(admin.get("orders")).body())).getJsonObject("migration");
    }

    private MigrationSession follow() throws IOException {
        put(manifest());
        done(new ConsumerPropagationStep(groups, () -> false)
                .take(groups.catalogue().get("orders")));
        MigrationSession session =
                done(new Migrations(groups, tables).claim(groups.catalogue().get("orders")));
        done(session.save(new MigrationCheckpoint(PROGRESS, null)));
        return session;
    }

    @Test
    void shouldShowTheDeclarationAndTheProgressAsTheGoldenFile() throws IOException {
        follow();

        JsonObject state = put(manifest());

        Path golden = GOLDEN.resolve("table-state-with-migration.json");
        GoldenFile.assertMatches(golden, state.encodePrettily() + "\n");
        assertThat(state().getJsonObject("definition")).isEqualTo(manifest().getJsonObject("migration"));
    }

    @Test
    void shouldShowAGrowingLagWhileNoRunnerReports() throws IOException {
        follow();

        nowMillis += 60_000;

        assertThat(state().getLong("lagSeconds")).isEqualTo(63);
    }

    @Test
    void shouldShowTheCutoverOnlyWhenEveryGroupIsOpen() throws IOException {
        MigrationSession session = follow();
        JsonObject manifest = manifest();
        manifest.getJsonObject("migration").put("primary", "Target");
        put(manifest);

        groups.apply(
                Replica.CATALOGUE,
                new Command.AdvanceMigration(
                        session.table().number(), Command.MigrationAction.CUT_OVER, session.epoch(), 0, NOW_MILLIS));
        assertThat(state().getMap()).containsEntry("phase", "Draining").containsEntry("writable", false);

        done(session.cutOver(NOW_MILLIS));
        assertThat(state().getMap())
                .containsEntry("phase", "CutOver")
                .containsEntry("writable", true)
                .containsKeys("cutoverTime", "reverseLagSeconds")
                .doesNotContainKeys("lagSeconds", "message");
    }

    @Test
    void shouldDistinguishAnUnspecifiedMigrationFromARemovedOne() throws IOException {
        follow();
        JsonObject without = manifest();
        without.remove("migration");

        assertThat(put(without).getJsonObject("migration").containsKey("removed"))
                .isFalse();
        assertThat(put(without.putNull("migration")).getJsonObject("migration").getBoolean("removed"))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'source':null} | source is required",
                "{'source':[]} | source must be an object",
                "{'source':{'region':'eu'}} | tableName must match",
                "{'source':{'tableName':'abc','region':'example.org'}} | region must match",
                "{'source':{'tableName':'abc','region':'eu','endpoint':'ftp://h'}} | endpoint must be an http",
                "{'source':{'tableName':'abc','region':'eu','streamsEndpoint':'http://u:p@h'}} | without user name",
                "{'primary':'target'} | primary must be Source or Target",
                "{'reverseReplication':'yes'} | must be true or false",
                "{'verification':7} | verification must be a string",
                "{'copy':{'segments':65}} | segments must be a whole number from 1 to 64",
                "{'copy':{'maxReadCapacityUnits':0.5}} | maxReadCapacityUnits must be a whole number",
                "{'copy':{'export':{'bucket':'exports'}}} | manifestKey is required"
            })
    void shouldRejectAnInvalidMigration(String change, String message) throws IOException {
        JsonObject manifest = manifest();
        manifest.getJsonObject("migration").mergeIn(new JsonObject(change.replace('\'', '"')));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> AdminJson.putTable(manifest.toBuffer()))
                .withMessageStartingWith("migration: ")
                .withMessageContaining(message);
    }
}
