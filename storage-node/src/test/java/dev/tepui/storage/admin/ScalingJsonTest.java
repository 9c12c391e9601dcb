package dev.tepui.storage.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.pool.control.catalogue.Backups;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the auto scaling ranges that a Table resource declares. The operator reads and writes the same golden files.
 */
class ScalingJsonTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/admin");
    private static final String STATE = "table-state-with-autoscaling.json";
    private static final long NOW_MILLIS = 1_764_000_060_000L;

    private final MachineGroups groups = new MachineGroups(2);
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
                    groups,
                    () -> "pool",
                    false,
                    () -> PoolVersion.PREVIOUS,
                    FakePoolTime.of(() -> NOW_MILLIS),
                    () -> 1),
            FullTableStates.of(() -> null, groups, FakePoolTime.of(() -> NOW_MILLIS), groups::catalogue),
            new TableDefinitionJson(ApiModel.load(TableDefinitionJson.OPERATIONS)));

    private JsonObject put(JsonObject body) {
        AdminResponse response = admin.put("orders", AdminJson.putTable(body.toBuffer()))
                .toCompletableFuture()
                .join();
        assertThat(response.status()).isEqualTo(200);
        return new JsonObject(Buffer.buffer(response.body()));
    }

    private static JsonObject golden(String name) throws IOException {
        return new JsonObject(Files.readString(GOLDEN.resolve(name)));
    }

    private static JsonObject manifest() throws IOException {
        return golden("put-table-with-autoscaling.json");
    }

    @Test
    void shouldDeclareAndShowWhatIsScaledAsTheGoldenFiles() throws IOException {
        JsonObject state = put(manifest());
        GoldenFile.assertMatches(GOLDEN.resolve(STATE), state.encodePrettily() + "\n");
        assertThat(state.getJsonObject("autoscaling")).isEqualTo(manifest().getJsonObject("autoscaling"));

        tables.change("orders", TableChange.ofUnits(null, new Throughput(0, 300)));
        JsonObject again = put(manifest());

        assertThat(again.getJsonObject("definition").getJsonObject("ProvisionedThroughput"))
                .as("what is scaled is the pool's")
                .isEqualTo(new JsonObject("{\"ReadCapacityUnits\":20,\"WriteCapacityUnits\":300}"));
    }

    @Test
    void shouldDistinguishUnspecifiedFromEmpty() throws IOException {
        JsonObject scaled = put(manifest());
        JsonObject silent = manifest();
        silent.remove("autoscaling");

        assertThat(put(silent)).as("an operator that does not know it").isEqualTo(scaled);
        JsonObject none = put(manifest().put("autoscaling", new JsonObject()));
        assertThat(none.getJsonObject("autoscaling")).isEmpty();
        assertThat(none.getJsonArray("scaledUnits")).isEmpty();
    }

    /**
     * A target registered through Application Auto Scaling is not drift from the resource, but its units are also
     * managed by the pool.
     */
    @Test
    void shouldShowAllScaledUnitsAndOnlyDeclaredBounds() throws IOException {
        put(manifest());
        ScalableDimension reads = new ScalableDimension("orders", null, Units.READ);
        ScalableTarget declared = ScalableTarget.declared(reads, new ScalableTarget.Declared(1, 9, 70), "id", 1);
        ScalableTarget registered = new ScalableTarget(
                reads,
                "id",
                1,
                90,
                declared.suspended(),
                1,
                null,
                declared.actions(),
                declared.tags(),
                List.of(),
                null);
        groups.apply(Replica.CATALOGUE, new Command.ReplaceTarget(reads, null, registered));

        JsonObject state = put(manifest());

        assertThat(state.getJsonObject("autoscaling")).isEqualTo(manifest().getJsonObject("autoscaling"));
        assertThat(state.getJsonArray("scaledUnits")).hasSize(3).contains(new JsonObject("{\"units\":\"READ\"}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "7                                                                     | autoscaling must be an object",
                "{'read':7}                                                             | read must be an object",
                "{'read':{'minCapacityUnits':1}}                                        | maxCapacityUnits must be a",
                "{'read':{'minCapacityUnits':0,'maxCapacityUnits':1}}                   | must be at least 1",
                "{'read':{'minCapacityUnits':2,'maxCapacityUnits':1}}                   | must not exceed max",
                "{'read':{'minCapacityUnits':1.5,'maxCapacityUnits':2}}                 | must be a whole number",
                "{'read':{'minCapacityUnits':1,'maxCapacityUnits':2,'targetUtilizationPercent':95}}|90, not 95",
                "{'indexes':{}}                                                         | indexes must be a list",
                "{'indexes':[{'read':{}}]}                                              | indexName must be a non",
                "{'indexes':[{'indexName':'by/city'}]}                                  | is not a valid index name",
            })
    void shouldRejectInvalidBounds(String autoscaling, String text) throws IOException {
        String body = manifest().put("autoscaling", "?").encode().replace("\"?\"", autoscaling.replace('\'', '"'));

        assertThatThrownBy(() -> AdminJson.putTable(Buffer.buffer(body)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(text);
    }
}
