package dev.tepui.storage.background.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.table.ExpiryState;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.TimeToLiveSpecification;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.MachineGroups;
import dev.tepui.storage.simulation.VirtualTime;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class ExpiryIndexerTest {
    private static final long NOW_SECONDS = 1_764_000_000L;
    private static final int ITEMS = 1_200;

    private final MachineGroups groups = new MachineGroups(1);
    private final VirtualTime time = new VirtualTime();
    private final ExpiryIndexer indexing = new ExpiryIndexer(
            groups, groups::catalogue, group -> true, new BackgroundRunner(time, new BackgroundBudget(time, 1)));

    private Table declare() {
        Options options = Options.NONE.withTimeToLive(new TimeToLiveSpecification("t", true));
        TableDefinition definition = new TableDefinition(
                "sessions",
                List.of(new AttributeDefinition("id", KeyType.N)),
                List.of(new KeyElement("id", Role.HASH)),
                List.of(),
                List.of(),
                BillingMode.PAY_PER_REQUEST,
                null,
                options);
        Command declare = new Command.DeclareTable(definition, null, null, "id", 1);
        Table table = ((Reply.TableIs) groups.apply(Replica.CATALOGUE, declare)).table();
        long version = table.timeToLive().version();
        groups.applyToAll(new Command.SetTimeToLive(table.number(), version, "t"));
        groups.applyToAll(new Command.IndexExpiries(table.number(), version, List.of(), null, null));
        groups.apply(Replica.CATALOGUE, new Command.SettleTimeToLive(table.number(), version));
        return table;
    }

    private void put(Table table, int id) {
        Map<String, AttributeValue> attributes = Map.of("id", number(id), "t", number(NOW_SECONDS - 1 - id % 100));
        Bytes item = new Bytes(ItemCodec.encode(new Item(attributes)));
        ItemKey key = ItemKey.at(table.number(), KeyCodec.of(table).positionOf(item));
        ItemWrite write = new ItemWrite(key, null, ItemWrite.Returns.NOTHING, null);
        groups.apply(groups.groupOf(key.hash()), new Command.PutItem(write, item));
    }

    private static AttributeValue number(long value) {
        return new AttributeValue.N(BigDecimal.valueOf(value));
    }

    private int expired(Table table, int group) {
        Read read = new Read.GetExpired(table.number(), 0, NOW_SECONDS, 2 * ITEMS);
        return ((ReadReply.ExpiredAre)
                        groups.read(group, read, true).toCompletableFuture().join())
                .positions()
                .size();
    }

    @Test
    void shouldBackfillBothGroupsAgainAfterASplit() {
        Table table = declare();
        for (int id = 0; id < ITEMS; id++) {
            put(table, id);
        }
        indexing.start();
        assertThat(expired(table, 0)).isEqualTo(ITEMS);

        groups.split(0, 0x4000);
        assertThat(expired(table, 0)).isZero();

        time.pass(1_000);
        assertThat(expired(table, 0)).isBetween(ITEMS / 8, ITEMS / 2);
        assertThat(expired(table, 0) + expired(table, 1)).isEqualTo(ITEMS);
    }

    /** A command that was in flight during the second split does not cover the items before its page. */
    @Test
    void shouldFindAllItemsWhenAGroupSplitsTwice() {
        groups.apply(Replica.CATALOGUE, new Command.RaiseVersion(PoolVersion.NEWEST));
        Table table = declare();
        for (int id = 0; id < ITEMS; id++) {
            put(table, id);
        }
        groups.split(0, 0xC000);
        Read firstPage =
                new Read.GetRange(table.number(), new Bytes(new byte[0]), null, Read.Direction.FORWARD, 100, 1 << 20);
        Bytes through = ((ReadReply.Page)
                        groups.read(0, firstPage, false).toCompletableFuture().join())
                .lastKey();
        long version = table.timeToLive().version();
        groups.apply(0, new Command.IndexExpiries(table.number(), version, List.of(), through, null));
        ExpiryState known = ((ReadReply.ExpiredAre) groups.read(0, new Read.GetExpired(table.number(), 0, 0, 0), true)
                        .toCompletableFuture()
                        .join())
                .state();
        assertThat(known.indexing().through()).isNotNull().isEqualTo(through);

        groups.split(0, 0x8000);
        groups.apply(0, new Command.IndexExpiries(table.number(), version, List.of(), null, through));
        indexing.start();
        time.pass(2_000);

        assertThat(expired(table, 0) + expired(table, 1) + expired(table, 2)).isEqualTo(ITEMS);
    }

    @Test
    void shouldSendNoReadsOnceTheBackfillIsComplete() {
        declare();
        indexing.start();
        groups.split(0, 0x4000);
        time.pass(1_000);

        long reads = groups.reads();
        time.pass(10_000);
        assertThat(groups.reads()).isEqualTo(reads);
    }

    /** Acts like a newly elected leader that has not applied its whole log: it repeats its first responses. */
    private record Late(MachineGroups groups, Map<Read, ReadReply> responses) implements Groups {
        @Override
        public GroupLayout layout() {
            return groups.layout();
        }

        @Override
        public long appliedIndex(int group) {
            return groups.appliedIndex(group);
        }

        @Override
        public CompletionStage<Reply> write(int group, Command command) {
            return groups.write(group, command);
        }

        @Override
        public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
            ReadReply old = consistent ? null : responses.get(read);
            return old == null ? groups.read(group, read, true) : CompletableFuture.completedFuture(old);
        }
    }

    @Test
    void shouldIgnoreAStateFromBeforeTheSplit() {
        Table table = declare();
        for (int id = 0; id < ITEMS; id++) {
            put(table, id);
        }
        Read state = new Read.GetExpired(table.number(), 0, 0, 0);
        ReadReply before = groups.read(0, state, true).toCompletableFuture().join();
        groups.split(0, 0x4000);
        Late late = new Late(groups, Map.of(state, before));
        new ExpiryIndexer(
                        late,
                        groups::catalogue,
                        group -> true,
                        new BackgroundRunner(time, new BackgroundBudget(time, 1)))
                .start();

        time.pass(1_000);
        assertThat(expired(table, 0) + expired(table, 1)).isEqualTo(ITEMS);
    }
}
