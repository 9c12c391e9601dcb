package dev.tepui.storage.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.pool.control.catalogue.ReplicatedTables;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.simulation.MachineGroups;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import dev.tepui.storage.wire.shape.ApiModel;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests the pool quotas that the operator sets. The operator reads and writes the same golden file. */
class QuotaStatusTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/admin");

    private final MachineGroups groups = new MachineGroups(2);
    private final ReplicatedTables tables = new ReplicatedTables(
            groups,
            () -> CompletableFuture.completedFuture(0L),
            new ReplicatedTables.Follower(groups::catalogue, () -> 0),
            new VirtualTime(),
            new ReplicatedTables.Identity(() -> new UUID(1, 2), FakePoolTime.of(() -> 1), () -> "pool", "us-east-1"));

    private static Buffer golden(String name) throws IOException {
        return Buffer.buffer(Files.readString(GOLDEN.resolve(name)));
    }

    private Reply set(Quotas quotas) {
        return tables.setQuotas(quotas).toCompletableFuture().join();
    }

    private JsonObject shown() {
        Map<String, Object> status = new HashMap<>();
        StatusSections.settings(groups::catalogue).addTo(status);
        return AdminRecordsTest.json(status);
    }

    @Test
    void shouldKeepAndShowQuotas() throws IOException {
        assertThat(groups.catalogue().quotas()).isEqualTo(Quotas.UNLIMITED);

        Quotas quotas = new Quotas(0, 1000, 20_000, 5000);
        assertThat(set(quotas)).isEqualTo(new Reply.Done());

        assertThat(groups.catalogue().quotas()).isEqualTo(quotas);
        assertThat(shown().getJsonObject("quotas"))
                .isEqualTo(golden("quotas.json").toJsonObject());
        long version = groups.catalogue().version();
        set(quotas);
        assertThat(groups.catalogue().version()).as("nothing has changed").isEqualTo(version);
    }

    @Test
    void shouldAddUpWhatTablesHaveProvisioned() throws IOException {
        byte[] definition = golden("put-table-with-autoscaling.json")
                .toJsonObject()
                .getJsonObject("definition")
                .toBuffer()
                .getBytes();
        tables.declare(new TableDefinitionJson(ApiModel.load(TableDefinitionJson.OPERATIONS)).read(definition), null)
                .toCompletableFuture()
                .join();

        assertThat(shown().getJsonObject("provisioned"))
                .as("20 and 10 of the table, 5 and 5 of its index")
                .isEqualTo(new JsonObject().put("readUnits", 25).put("writeUnits", 15));
    }
}
