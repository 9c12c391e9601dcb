package dev.tepui.storage.background.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.background.runner.ItemLoader;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.RealTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Loads a table from a node that does not yet know of a group's split. */
class NewTableTargetTest {
    private static final int ITEMS = 1_000;
    private static final Table TABLE = new Table(
            1,
            "id",
            new TableDefinition(
                    "table",
                    List.of(new TableDefinition.AttributeDefinition("pk", TableDefinition.KeyType.S)),
                    List.of(new TableDefinition.KeyElement("pk", TableDefinition.Role.HASH)),
                    List.of(),
                    List.of(),
                    TableDefinition.BillingMode.PAY_PER_REQUEST,
                    null,
                    TableDefinition.Options.NONE),
            Table.Status.LOADING,
            "uid",
            0);

    private final GroupLayout before = GroupLayout.of(2);
    private final GroupLayout after = before.with(new GroupLayout.Split(0, 2, 0x3000, 7, 1));
    private final Map<Integer, Integer> groupOfHash = new HashMap<>();

    /** Groups that have already split. */
    private final Groups groups = new Groups() {
        private GroupLayout known = before;

        @Override
        public GroupLayout layout() {
            return known;
        }

        @Override
        public long appliedIndex(int group) {
            return 0;
        }

        @Override
        public CompletionStage<Reply> write(int group, Command command) {
            Command.LoadItems load = (Command.LoadItems) command;
            Reply reply = load.items().stream()
                    .map(item -> after.groupOf(item.hash()))
                    .filter(owner -> owner != group)
                    .findFirst()
                    .<Reply>map(Reply.Moved::new)
                    .orElseGet(() -> {
                        load.items().forEach(item -> groupOfHash.put(item.hash(), group));
                        return new Reply.Done();
                    });
            known = reply instanceof Reply.Moved ? after : known;
            return CompletableFuture.completedFuture(reply);
        }

        @Override
        public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
            throw new AssertionError("nothing is read");
        }
    };

    @Test
    void shouldSendEveryItemToTheGroupThatOwnsIt() throws InterruptedException {
        ItemLoader<Command.LoadedItem> loader = NewTableTarget.loader(
                groups, new BackgroundRunner(new RealTime(), new BackgroundBudget(new RealTime(), 1)), TABLE);

        for (int i = 0; i < ITEMS; i++) {
            loader.add(NewTableTarget.item(
                    new KeyCodec.Key(i * 65, new Bytes(new byte[] {1})), new Bytes(new byte[1_000])));
        }
        loader.drain();

        assertThat(groupOfHash).hasSize(ITEMS);
        groupOfHash.forEach((hash, group) -> assertThat(group).isEqualTo(after.groupOf(hash)));
    }
}
