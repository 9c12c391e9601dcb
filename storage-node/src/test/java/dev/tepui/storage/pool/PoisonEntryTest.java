package dev.tepui.storage.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.statemachine.Machines;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.pool.PoolInProcess.Node;
import dev.tepui.storage.pool.integrity.poison.PoisonEntries;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real replicas get past an entry that fails to apply, and lose nothing else. */
@Timeout(180)
@IntegrationTest
class PoisonEntryTest {

    private static final String POISON = "poison";

    private PoolInProcess pool;
    private Node a;
    private Node b;
    private Node c;
    private int table;
    private int attempts = 3;

    @BeforeEach
    void start(@TempDir Path root) {
        pool = new PoolInProcess(root, 3, 1).form();
        a = pool.nodes.get(0);
        b = pool.nodes.get(1);
        c = pool.nodes.get(2);
        pool.change(new Command.RaiseVersion(PoolVersion.NEWEST));
        table = ((Reply.TableIs) write(Replica.CATALOGUE, declare("orders")))
                .table()
                .number();
        write(0, put("before"));
    }

    @AfterEach
    void stop() {
        pool.close();
    }

    @Test
    void shouldRejectTheEntryAndItsRetriesOnAllReplicas() throws IOException {
        poison(0, put(POISON), a, b, c);
        Node stopped = awaitConfirmable();
        until(() -> stopOf(stopped).tables().equals(List.of("orders")));
        assertThat(stopOf(stopped).entry().command().operation()).isEqualTo("PutItem");
        assertThat(stopped.pool.failures()).isEmpty();
        assertThat(write(Replica.CATALOGUE, declare("others"))).isInstanceOf(Reply.TableIs.class);

        assertThat(reject(stopped)).isEmpty();

        awaitHealed();
        // A new replica replays the whole log, and could now apply the entry.
        pool.nodes.forEach(node -> node.crashes.poison = null);
        c.kill();
        c.loseDisk();
        c.start();
        assertAllHave("before", "after");
    }

    @Test
    void shouldRejectNothingWhileAMemberIsUnavailable() {
        c.kill();
        poison(0, put(POISON), a, b);
        Node stopped = awaitStop(stop -> String.valueOf(stop.obstacle()).contains(c.self.host()));

        assertThat(reject(stopped)).get().asString().contains("does not respond");

        c.crashes.poison = POISON;
        c.start();
        assertThat(reject(awaitConfirmable())).isEmpty();
        // The members complete the rejection from their own records.
        pool.nodes.forEach(Node::kill);
        pool.nodes.forEach(Node::start);
        assertAllHave("before", "after");
    }

    @Test
    void shouldRebuildTheOthersFromAReplicaThatAppliesTheEntry() {
        attempts = 1;
        poison(0, put(POISON), a, b, c);
        Node repaired = awaitConfirmable();

        repaired.crashes.poison = null;
        restart(repaired);

        assertAllHave("before", POISON, "after");
    }

    @Test
    void shouldRebuildTwoReplicasFromOneThatHasNeverFailed() {
        attempts = 1;
        c.kill();
        Node leader = pool.leader(0);
        poison(0, put(POISON), leader, c);

        c.start();

        assertAllHave("before", POISON, "after");
    }

    @Test
    void shouldNotRejectAnEntryThatAnEarlierProcessHasAcknowledged() throws IOException {
        write(0, put(POISON));
        until(() -> pool.nodes.stream().allMatch(node -> has(node, POISON)));
        pool.nodes.forEach(Node::kill);
        for (Node node : pool.nodes) {
            node.loseCommitMarks();
        }
        pool.nodes.forEach(node -> node.crashes.poison = POISON);
        pool.nodes.forEach(Node::start);

        Node stopped = awaitStop(stop -> String.valueOf(stop.obstacle()).contains("before"));

        assertThat(reject(stopped)).get().asString().contains("has applied the entry before");
    }

    @Test
    void shouldServeItemsWhileTheCatalogueIsStopped() {
        poison(Replica.CATALOGUE, declare(POISON), a, b, c);
        Node stopped = awaitConfirmable();
        assertThat(stopOf(stopped).tables()).containsExactly(POISON);
        assertThat(stopped.pool.locals().catalogue().tables()).containsOnlyKeys("orders");
        assertThat(write(0, put("during"))).isInstanceOf(Reply.Written.class);

        assertThat(reject(stopped)).isEmpty();

        assertAllHave("before", "after");
        assertThat(pool.nodes)
                .allSatisfy(node ->
                        assertThat(node.pool.locals().catalogue().tables()).containsOnlyKeys("orders"));
    }

    /** Proposes a command several times, like a client that retries, until a replica has failed. */
    private void poison(int group, Command command, Node... failing) {
        Stream.of(failing).forEach(node -> node.crashes.poison = POISON);
        until(() -> {
            Replica leader = pool.leader(group).pool.consensus().replica(group).orElseThrow();
            IntStream.range(0, attempts)
                    .mapToObj(attempt -> leader.propose(
                            CommandCodec.encode(new Request(UUID.randomUUID(), 0, attempt, null, command))))
                    .toList()
                    .getFirst()
                    .toCompletableFuture()
                    .join();
            return pool.running().stream()
                    .anyMatch(node -> !node.pool.failures().isEmpty());
        });
    }

    private Node awaitConfirmable() {
        return awaitStop(stop -> stop.obstacle() == null);
    }

    private Node awaitStop(Predicate<PoisonEntries.Stop> expected) {
        return awaiting()
                .until(
                        () -> {
                            restartFailed();
                            return pool.running().stream()
                                    .filter(node -> node.pool.poisonEntries().stops().stream()
                                            .anyMatch(expected))
                                    .findAny();
                        },
                        Optional::isPresent)
                .orElseThrow();
    }

    /** Waits until all replicas have applied a further write. */
    private void awaitHealed() {
        until(() -> {
            restartFailed();
            pool.serving().stream()
                    .filter(member -> member.leads(0))
                    .forEach(leader -> leader.router().write(0, put("after")));
            return pool.serving().size() == pool.nodes.size()
                    && pool.nodes.stream().allMatch(node -> has(node, "after"));
        });
    }

    private void assertAllHave(String... keys) {
        awaitHealed();
        for (Node node : pool.nodes) {
            node.crashes.poison = null;
            assertThat(Stream.of("before", POISON, "after").filter(key -> has(node, key)))
                    .containsExactly(keys);
        }
    }

    /** As the liveness check and the kubelet do. */
    private void restartFailed() {
        pool.running().stream().filter(node -> !node.pool.failures().isEmpty()).forEach(PoisonEntryTest::restart);
    }

    private static void restart(Node node) {
        node.kill();
        node.start();
    }

    private static PoisonEntries.Stop stopOf(Node node) {
        return node.pool.poisonEntries().stops().getFirst();
    }

    private static Optional<String> reject(Node node) {
        return node.pool
                .poisonEntries()
                .reject(stopOf(node).entry().token())
                .toCompletableFuture()
                .join();
    }

    private Reply write(int group, Command command) {
        return awaiting()
                .ignoreExceptions()
                .until(
                        () -> pool.leader(group)
                                .pool
                                .router()
                                .write(group, command)
                                .toCompletableFuture()
                                .join(),
                        reply -> true);
    }

    private boolean has(Node node, String key) {
        return node.pool.locals().read(0, new Read.GetItem(key(key))).equals(new ReadReply.ItemIs(Machines.item(1)));
    }

    private Command put(String key) {
        return Machines.put(key(key), Machines.item(1));
    }

    private ItemKey key(String key) {
        return Machines.key(table, 7, key.chars().toArray());
    }

    private static Command declare(String name) {
        return new Command.DeclareTable(Machines.definition(name, false), null, "resource", "id of " + name, 1);
    }

    private static void until(Callable<Boolean> condition) {
        awaiting().until(condition);
    }

    private static ConditionFactory awaiting() {
        return await().atMost(PoolInProcess.PATIENCE).pollInSameThread();
    }
}
