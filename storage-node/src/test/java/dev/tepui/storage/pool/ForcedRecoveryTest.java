package dev.tepui.storage.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.group.consensus.QuorumRecovery.StalledReplica;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.pool.RecoveryPlan;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.PoolInProcess.Node;
import dev.tepui.storage.pool.member.membership.ForcedRecovery;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Forced recovery on real replicas: which data continues, what is repaired, and who is fenced. */
@IntegrationTest
class ForcedRecoveryTest {
    private static final int GROUP = 0;

    @TempDir
    private Path root;

    private PoolInProcess pool;

    @AfterEach
    void close() {
        pool.close();
    }

    @Test
    void shouldContinueFromASurvivorThatIsBehindAndFenceTheOldQuorum() {
        form(1);
        Node survivor = pool.nodes.get(2);
        List<Node> old = pool.nodes.subList(0, 2);
        int table = declare("orders").number();
        old.getFirst().kill();
        put(table, "kept");
        survivor.kill();
        old.getFirst().start();
        for (int write = 0; write < 10; write++) {
            put(table, "lost");
        }
        long lostIndex = pool.leader(GROUP).pool.locals().appliedIndex(GROUP);
        old.forEach(Node::kill);
        survivor.start();

        force(List.of(survivor), Map.of(Replica.CATALOGUE, survivor, GROUP, survivor));
        put(table, "new");
        assertThat(survivor.pool.locals().appliedIndex(GROUP)).isGreaterThan(lostIndex);

        // The old quorum returns while the survivor is unavailable. It neither serves nor deletes anything.
        survivor.kill();
        for (Node node : old) {
            node.requiredEpoch = 1;
            node.start();
        }
        old.forEach(node -> awaitStalled(node, GROUP));
        assertThat(pool.serving()).isEmpty();
        assertThat(old)
                .noneMatch(node ->
                        node.pool.locals().serves(GROUP) || node.pool.recovery().isFenced());

        survivor.start();
        old.forEach(this::restartOnceFenced);
        pool.awaitReady();
        survivor.kill();
        assertThat(List.of("kept", "lost", "new"))
                .filteredOn(key -> has(table, key))
                .containsExactly("kept", "new");
    }

    @Test
    void shouldServeUnflushedWritesAfterACrashAndRejectPlansThatDoNotFit() {
        form(1);
        Node survivor = pool.nodes.get(2);
        int table = declare("orders").number();
        RecoveryPlan early = plan(List.of(survivor), Map.of(GROUP, survivor));
        assertThatThrownBy(() -> begin(survivor, early)).hasCauseInstanceOf(ForcedRecovery.RejectedException.class);
        put(table, "unflushed");
        until(() -> survivor.pool.locals().read(GROUP, get(table, "unflushed")).equals(present("unflushed")));
        pool.nodes.subList(0, 2).forEach(Node::kill);
        until(() ->
                survivor.pool.consensus().replica(GROUP).orElseThrow().leader().isEmpty());
        survivor.awaitReplicaCheck();

        survivor.kill();
        survivor.start();

        until(() -> survivor.pool.readiness().isStalled());
        assertThat(survivor.pool.locals().catalogue().get("orders")).isNotNull();
        assertThat(survivor.pool.router().read(GROUP, get(table, "unflushed"), false))
                .succeedsWithin(PoolInProcess.PATIENCE)
                .isEqualTo(present("unflushed"));
    }

    /** The group lives on the second cell and keeps its quorum, while the catalogue on the first one goes back. */
    @Test
    void shouldRepairACatalogueThatIsBehindItsGroups() throws IOException {
        form(2);
        List<Node> first =
                pool.nodes.stream().filter(node -> node.self.cell() == 0).toList();
        Node survivor = first.get(2);
        Table deleted = declare("deleted");
        first.getFirst().kill();
        int kept = declare("kept").number();
        put(kept, "item");
        Generation.Restore restore = new Generation.Restore("staged", "id of kept", "source");
        write(Replica.CATALOGUE, new Command.StageRestore(kept, "staged", restore, null, 1));
        survivor.kill();
        first.getFirst().start();
        pool.move(GROUP, 1);
        write(Replica.CATALOGUE, new Command.AdvanceRestore(kept + 1, Command.RestoreAction.DISCARD, 1));
        write(Replica.CATALOGUE, new Command.RemoveTable(kept + 1));
        pool.split(GROUP);
        pool.awaitGroups(2);
        int forgotten = declare("forgotten").number();
        put(forgotten, "item");
        write(GROUP, new Command.DropTable(deleted.number(), 1));
        write(GROUP, new Command.SealTable(kept, 1));
        first.subList(0, 2).forEach(Node::kill);
        survivor.start();

        force(pool.running(), Map.of(Replica.CATALOGUE, survivor));

        assertThat(survivor.placement().place(GROUP).cell()).isEqualTo(1);
        assertThat(survivor.placement().layout().count()).isEqualTo(2);
        assertThat(survivor.pool.locals().catalogue().get("deleted").status()).isEqualTo(Table.Status.DELETING);
        assertThat(has(kept, "item")).isTrue();
        assertThat(survivor.pool.locals().catalogue().get("kept").number()).isEqualTo(kept);
        assertThat(survivor.pool.locals().catalogue().withId("staged").status()).isEqualTo(Table.Status.DELETING);
        assertThat(write(GROUP, putItem(forgotten, "item"))).isInstanceOf(Reply.NoSuchTable.class);
        assertThat(declare("forgotten").number()).isGreaterThan(forgotten);
        for (Node lost : first.subList(0, 2)) {
            lost.loseDisk();
            lost.start();
        }
        pool.awaitReady();
        assertThat(pool.nodes).allMatch(node -> node.pool.recovery().epoch() == 1);
    }

    @Test
    void shouldIgnoreTheConfiguredEpochOfAnotherPool() {
        pool = new PoolInProcess(root, 3, 1).form();
        ForcedRecovery recovery = pool.nodes.getFirst().pool.recovery();

        recovery.requireEpoch(1, "predecessor");
        assertThat(recovery.isolation()).isEmpty();

        recovery.requireEpoch(1, "pool-id");
        assertThat(recovery.isolation()).isPresent();
    }

    /** The only group begins on the first cell. */
    private void form(int cells) {
        pool = new PoolInProcess(root, 3, cells).form(1);
        pool.change(new Command.RaiseVersion(PoolVersion.NEWEST));
        until(() -> pool.nodes.stream().allMatch(node -> node.pool.placements().poolVersion() == PoolVersion.NEWEST));
    }

    private void force(List<Node> members, Map<Integer, Node> survivors) {
        survivors.forEach((group, node) -> awaitStalled(node, group));
        RecoveryPlan plan = plan(members, survivors);
        survivors.values().forEach(node -> begin(node, plan));
        members.forEach(node -> begin(node, plan));
        until(() ->
                members.stream().allMatch(node -> node.pool.recovery().state().plan() == null));
    }

    private static RecoveryPlan plan(List<Node> members, Map<Integer, Node> survivors) {
        TreeMap<Integer, String> hosts = new TreeMap<>();
        survivors.forEach((group, node) -> hosts.put(group, node.self.host()));
        return new RecoveryPlan(
                1,
                members.stream().map(node -> node.self.host()).toList(),
                hosts,
                members.stream()
                        .map(Node::placement)
                        .max((one, other) -> Long.compare(one.version(), other.version()))
                        .orElseThrow());
    }

    private static void begin(Node node, RecoveryPlan plan) {
        node.pool.recovery().begin(plan).toCompletableFuture().join();
    }

    private static void awaitStalled(Node node, int group) {
        until(() -> node.pool.recovery().state().stalled().stream()
                .map(StalledReplica::group)
                .anyMatch(stalled -> stalled == group));
    }

    private void restartOnceFenced(Node node) {
        until(() -> node.pool.recovery().isFenced());
        node.kill();
        node.start();
    }

    private Table declare(String name) {
        TableDefinition definition = new TableDefinition(
                name,
                List.of(new TableDefinition.AttributeDefinition("pk", TableDefinition.KeyType.S)),
                List.of(new TableDefinition.KeyElement("pk", TableDefinition.Role.HASH)),
                List.of(),
                List.of(),
                TableDefinition.BillingMode.PAY_PER_REQUEST,
                null,
                TableDefinition.Options.NONE);
        Command declare = new Command.DeclareTable(definition, null, "resource", "id of " + name, 1);
        return ((Reply.TableIs) write(Replica.CATALOGUE, declare)).table();
    }

    private void put(int table, String key) {
        assertThat(write(GROUP, putItem(table, key))).isInstanceOf(Reply.Written.class);
    }

    /** Retries through elections; every command of these tests is idempotent. */
    private Reply write(int group, Command command) {
        return retried(() -> pool.leader(group)
                .pool
                .router()
                .write(group, command)
                .toCompletableFuture()
                .join());
    }

    private boolean has(int table, String key) {
        return retried(() -> pool.leader(GROUP)
                        .pool
                        .router()
                        .read(GROUP, get(table, key), true)
                        .toCompletableFuture()
                        .join())
                .equals(present(key));
    }

    private static <T> T retried(Callable<T> call) {
        return await().atMost(PoolInProcess.PATIENCE)
                .pollInSameThread()
                .ignoreExceptions()
                .until(call, result -> true);
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(PoolInProcess.PATIENCE).until(condition);
    }

    private static Command putItem(int table, String key) {
        ItemWrite write = new ItemWrite(key(table, key), null, ItemWrite.Returns.NOTHING, null);
        return new Command.PutItem(write, item(key));
    }

    private static Read get(int table, String key) {
        return new Read.GetItem(key(table, key));
    }

    private static ReadReply present(String key) {
        return new ReadReply.ItemIs(item(key));
    }

    private static ItemKey key(int table, String key) {
        return new ItemKey(table, 7, new Bytes(key.getBytes(StandardCharsets.UTF_8)));
    }

    private static Bytes item(String key) {
        return new Bytes(ItemCodec.encode(new Item(Map.of("pk", new AttributeValue.S(key)))));
    }
}
