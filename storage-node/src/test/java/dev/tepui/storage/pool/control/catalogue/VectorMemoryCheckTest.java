package dev.tepui.storage.pool.control.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableChange.IndexChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.model.table.VectorIndex.DistanceFunction;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.simulation.MachineGroups;
import dev.tepui.storage.simulation.VirtualTime;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Tests the up-front check that a new vector index fits in memory. */
class VectorMemoryCheckTest {
    private static final int VECTOR_BYTES = 2 * Float.BYTES;
    private static final VectorIndex NEAREST = new VectorIndex(
            "nearest", "v", 2, DistanceFunction.COSINE, List.of(), new Projection(ProjectionType.KEYS_ONLY, List.of()));
    private static final AttributeValue VECTOR =
            new AttributeValue.L(List.of(new AttributeValue.N(BigDecimal.ONE), new AttributeValue.N(BigDecimal.TWO)));

    private final MachineGroups groups = new MachineGroups(2);
    private final VirtualTime time = new VirtualTime();
    private long roomBytes;
    private final Tables tables = new ReplicatedTables(
                    groups,
                    () -> CompletableFuture.completedFuture(0L),
                    new ReplicatedTables.Follower(groups::catalogue, () -> 0),
                    time,
                    new ReplicatedTables.Identity(
                            UUID::randomUUID, FakePoolTime.of(time::nowMillis), () -> "pool", "local"))
            .withVectorMemoryCheck(new VectorMemoryCheck(groups, () -> roomBytes));

    private Table createTable(String name) {
        TableDefinition definition = new TableDefinition(
                name,
                List.of(new AttributeDefinition("pk", KeyType.N), new AttributeDefinition("sk", KeyType.N)),
                List.of(new KeyElement("pk", Role.HASH), new KeyElement("sk", Role.RANGE)),
                List.of(),
                List.of(),
                BillingMode.PAY_PER_REQUEST,
                null,
                Options.NONE);
        Reply reply = tables.declare(definition, null).toCompletableFuture().join();
        Table table = ((Reply.TableIs) reply).table();
        groups.applyToAll(new Command.CaptureTable(table.number(), 1, List.of(), null));
        groups.apply(Replica.CATALOGUE, new Command.SettleConsumers(table.number(), 1));
        return groups.catalogue().get(name);
    }

    private void put(Table table, int partition, int sort, boolean withVector) {
        Map<String, AttributeValue> item = Map.of(
                "pk",
                new AttributeValue.N(new BigDecimal(partition)),
                "sk",
                new AttributeValue.N(new BigDecimal(sort)),
                withVector ? "v" : "w",
                VECTOR);
        ItemKey key = ItemKey.of(table.number(), KeyCodec.of(table).encode(item));
        ItemWrite write = new ItemWrite(key, null, ItemWrite.Returns.NOTHING, null);
        Reply reply = groups.apply(
                groups.groupOf(key.hash()), new Command.PutItem(write, new Bytes(ItemCodec.encode(new Item(item)))));
        assertThat(reply).isInstanceOf(Reply.Written.class);
    }

    private Reply.Rejected rejection(Table table) {
        return tables.lackOfRoom(table, change()).toCompletableFuture().join();
    }

    private static TableChange change() {
        List<IndexChange> indexes = List.of(new IndexChange.Create(NEAREST));
        return TableChange.builder().indexes(indexes).build();
    }

    @Test
    void shouldRejectAnIndexThatFarExceedsTheAvailableMemory() {
        Table table = createTable("items");
        for (int i = 0; i < 3_000; i++) {
            put(table, i, 0, true);
        }
        roomBytes = 3_000 * VECTOR_BYTES / 5;

        assertThat(rejection(table).message()).startsWith("The vectors of index nearest would take about ");
        assertThat(tables.change("items", change()).toCompletableFuture().join())
                .isInstanceOf(Reply.Rejected.class);
        assertThat(tables.declare(table.definition().withVectorIndexes(List.of(NEAREST)), null)
                        .toCompletableFuture()
                        .join())
                .isInstanceOf(Reply.Rejected.class);
        roomBytes = 3_000 * VECTOR_BYTES;
        assertThat(tables.change("items", change()).toCompletableFuture().join())
                .isInstanceOf(Reply.TableIs.class);
    }

    /** Many items have no vector, some partitions are large, and items with vectors may come first in them. */
    @Test
    void shouldNeverRejectAnIndexThatFits() {
        RandomGenerator random = Seed.random(VectorMemoryCheckTest.class);
        for (int round = 0; round < 3; round++) {
            Table table = createTable("items" + round);
            double share = random.nextDouble();
            int vectors = 0;
            for (int partition = 0; partition < 300; partition++) {
                int size = random.nextInt(20) == 0 ? random.nextInt(100) : 1 + random.nextInt(3);
                for (int sort = 0; sort < size; sort++) {
                    boolean withVector = sort < 2 && random.nextDouble() < share;
                    put(table, partition, sort, withVector);
                    vectors += withVector ? 1 : 0;
                }
            }
            roomBytes = (long) vectors * VECTOR_BYTES;
            assertThat(rejection(table)).as("round " + round).isNull();
        }
    }
}
