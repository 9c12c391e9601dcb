package dev.tepui.storage.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.rocksdb.RocksStore;
import dev.tepui.storage.group.store.rocksdb.StoreLimits;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Transaction;
import dev.tepui.storage.node.NodeInProcess;
import dev.tepui.storage.process.NodeProcess;
import dev.tepui.storage.stored.StoredContent.Call;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Generates the stored data of the version being built, with one example of everything that a node can store.
 *
 * <ol>
 *   <li>A node process creates tables and items, splits a group and stops gracefully, so everything is flushed.
 *   <li>The bare replicas purge their logs and leave transactions pending: one decided, one undecided, one cancelled.
 *   <li>A second process writes a little more, and is killed before it flushes that or recovers the transactions.
 *   <li>The same version queries a copy to record the expected responses.
 * </ol>
 */
final class StoredDataWriter {
    static final String ADDRESS = "127.55.0.1";
    private static final String RECEIVER = "127.55.0.2:8099";
    private static final int GROUPS = 3;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** A node waits three seconds before it recovers the transactions that it finds. */
    private static final Duration UNTIL_RECOVERY = Duration.ofMillis(2_800);

    /** Above every key. */
    private static final byte[] AFTER_ALL = new byte[32];

    static {
        Arrays.fill(AFTER_ALL, (byte) 0xFF);
    }

    private final Path work;
    private final Client client = new Client(ADDRESS);

    /** Uses a scratch directory, which it does not clean up. */
    StoredDataWriter(Path work) {
        this.work = work;
    }

    void write(StoredVersion version) throws Exception {
        List<String> accounts;
        Path data;
        try (NodeProcess node = new NodeProcess(work, "a-0", ADDRESS)
                .with("TEPUI_GROUPS", String.valueOf(GROUPS))
                .with("TEPUI_STREAM_RETENTION_SECONDS", "31536000")) {
            data = node.data();
            Path objects = Files.createDirectories(work.resolve("objects"));
            startAndAwaitReady(node.with("TEPUI_OBJECT_STORE", "file://" + objects));
            node.awaitNewestVersion();
            fill();
            putInBulk(objects);
            assertThat(node.terminate()).isZero();
            node.with("TEPUI_OBJECT_STORE", "");
            accounts = leavePending(data);
            startAndAwaitReady(node);
            long begin = System.nanoTime();
            StoredContent.lastWrites(System.currentTimeMillis() / 1_000 + 5).forEach(this::order);
            node.kill();
            assertThat(Duration.ofNanos(System.nanoTime() - begin))
                    .as("too slow: the node may have completed the transactions; try again")
                    .isLessThan(UNTIL_RECOVERY);
        }
        version.pack(data);
        JsonObject expected = new JsonObject()
                .put(
                        "environment",
                        new JsonObject()
                                .put("TEPUI_NODE", "a-0")
                                .put("TEPUI_ADDRESS", ADDRESS)
                                .put("TEPUI_GROUPS", String.valueOf(GROUPS)))
                .put("receiver", RECEIVER)
                .put("attributeLists", attributeLists(version.unpack(work.resolve("read"))))
                .put("holds", holds(version.unpack(work.resolve("counted"))));
        version.writeExpected(expected);
        answer(version, expected, accounts);
        version.writeExpected(expected);
    }

    private static void startAndAwaitReady(NodeProcess node) {
        node.start();
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(20))
                .failFast(node.log(), () -> !node.isAlive())
                .until(node::isReady);
    }

    private JsonObject order(Call call) {
        return client.order(call.operation(), call.request());
    }

    private void fill() {
        client.admin("PUT", "/v1/members", "{\"members\":\"a/" + ADDRESS + "\",\"cells\":1}");
        client.admin("PUT", "/v1/time-to-live", "{\"sweepRate\":1500,\"paused\":false}");
        client.admin("PUT", "/v1/quotas", StoredContent.QUOTAS.encode());
        for (Call call : StoredContent.tables()) {
            order(call);
            awaitActive(call.request().getString("TableName"));
        }
        client.admin("PUT", "/v1/tables/feed", StoredContent.feed(RECEIVER).encode());
        awaitActive("feed");
        client.admin("PUT", "/v1/tables/moving", StoredContent.moving(RECEIVER).encode());
        await().atMost(PATIENCE)
                .until(() -> client.admin("GET", "/v1/tables/moving", "").contains("CredentialsMissing"));
        // A new table would wait for the other region, which does not exist.
        JsonObject single = StoredContent.shared();
        single.getJsonObject("definition").remove("Replicas");
        client.admin("PUT", "/v1/tables/shared", single.encode());
        awaitActive("shared");
        client.admin("PUT", "/v1/tables/shared", StoredContent.shared().encode());
        awaitActive("shared");
        StoredContent.firstWrites().forEach(this::order);
        for (Call call : StoredContent.tableChanges()) {
            order(call);
            awaitActive("orders");
        }
        StoredContent.secondWrites().forEach(this::order);
        await().atMost(PATIENCE)
                .until(() -> new JsonObject(client.admin("GET", "/v1/tables/sessions", ""))
                        .getJsonObject("timeToLive")
                        .getString("status")
                        .equals("ENABLED"));
        await().atMost(PATIENCE)
                .until(() -> client.admin("GET", "/v1/tables/feed", "").contains("\"lastFailure\""));
        StoredDeletions.write(client);
        client.admin("POST", "/v1/groups/" + (GROUPS - 1) + "/split", "{}");
        await().atMost(PATIENCE).until(() -> {
            String status = client.admin("GET", "/v1/status", "");
            return !status.contains("\"split\"") && status.split("firstHash", -1).length == GROUPS + 2;
        });
    }

    private void putInBulk(Path objects) throws IOException {
        Files.writeString(
                Files.createDirectories(objects.resolve("files")).resolve("in-1"),
                "{\"Item\": {\"id\": {\"B\": \"AP8C\"}}}");
        order(StoredContent.BULK_PUT);
        await().atMost(PATIENCE)
                .until(() -> client.order("ListBulkOperations", new JsonObject())
                        .encode()
                        .contains("COMPLETED"));
    }

    private void awaitActive(String table) {
        await().atMost(PATIENCE).until(() -> {
            String description = client.order("DescribeTable", new JsonObject().put("TableName", table))
                    .encode();
            return !description.contains("ING\"");
        });
    }

    /** Returns the IDs of the items that a transaction has written, followed by one that it has not. */
    private static List<String> leavePending(Path data) {
        try (BareReplicas replicas = new BareReplicas(data, ADDRESS, GROUPS)) {
            replicas.awaitPurged();
            String table = "accounts";
            List<String> ids = IntStream.range(0, GROUPS)
                    .mapToObj(group -> IntStream.iterate(0, i -> i + 1)
                            .mapToObj(i -> "pending-" + i)
                            .filter(id -> replicas.groupOf(table, id) == group)
                            .findFirst()
                            .orElseThrow())
                    .toList();
            StoredArchives.write(replicas, table);
            StoredRegions.write(replicas, "shared");
            assertThat(replicas.apply(
                            Replica.CATALOGUE, new Command.KeepAttributeList(StoredContent.ATTRIBUTES, 1 << 24)))
                    .isEqualTo(new Reply.Done());
            Transaction decided = replicas.transaction(0, 1);
            long afterMillis = ready(replicas.apply(1, prepare(decided, replicas.put(table, ids.get(1)))));
            Reply committed = replicas.apply(
                    0, new Command.CommitTransaction(decided, List.of(replicas.put(table, ids.get(0))), afterMillis));
            assertThat(committed).isInstanceOf(Reply.Prepared.class);
            Transaction undecided = replicas.transaction(0, 2);
            ready(replicas.apply(2, prepare(undecided, replicas.put(table, ids.get(2)))));
            replicas.apply(0, new Command.CancelTransaction(UUID.randomUUID()));
            return ids;
        }
    }

    private static Command prepare(Transaction transaction, Command.OfItem action) {
        return new Command.PrepareTransaction(transaction, List.of(action));
    }

    /** Returns the group's time. */
    private static long ready(Reply reply) {
        assertThat(reply)
                .isInstanceOfSatisfying(
                        Reply.Prepared.class,
                        prepared -> assertThat(prepared.stage()).isEqualTo(Reply.Prepared.Stage.READY));
        return ((Reply.Prepared) reply).afterMillis();
    }

    /**
     * Counts the flushed records by family, and by kind where a family has several, and checks that none is missing.
     */
    private static JsonObject holds(Path data) {
        JsonObject holds = new JsonObject();
        try (RocksStore store = RocksStore.open(data.resolve("store"), new StoreLimits(64L << 20, 16L << 20, 0))) {
            for (Family family : Family.values()) {
                try (Cursor records = store.scan(family, new byte[0], AFTER_ALL, true)) {
                    while (records.next()) {
                        String kind = family == Family.TRANSACTIONS || family == Family.CATALOGUE
                                ? family.diskName() + " " + (char) records.key()[Integer.BYTES]
                                : family.diskName();
                        holds.put(kind, holds.getInteger(kind, 0) + 1);
                    }
                }
            }
        }
        assertThat(new TreeSet<>(holds.fieldNames()))
                .containsExactly(
                        "catalogue a",
                        "catalogue b",
                        "catalogue c",
                        "catalogue d",
                        "catalogue g",
                        "catalogue h",
                        "catalogue j",
                        "catalogue l",
                        "catalogue m",
                        "catalogue n",
                        "catalogue o",
                        "catalogue p",
                        "catalogue q",
                        "catalogue s",
                        "catalogue t",
                        "catalogue v",
                        "changes",
                        "expiry",
                        "items",
                        "meta",
                        "requests",
                        "statistics",
                        "transactions b",
                        "transactions d",
                        "transactions h",
                        "transactions l",
                        "transactions n",
                        "transactions p",
                        "transactions t",
                        "transactions x");
        return holds;
    }

    /** Returns the attribute lists of DAX clients, by number. */
    static JsonObject attributeLists(Path data) {
        JsonObject lists = new JsonObject();
        try (RocksStore store = RocksStore.open(data.resolve("store"), new StoreLimits(64L << 20, 16L << 20, 0))) {
            new GroupStateMachine(Shard.CATALOGUE, store)
                    .catalogue()
                    .attributeLists()
                    .byNumber()
                    .forEach((number, list) -> lists.put(number, new JsonArray(list.names())));
        }
        return lists;
    }

    private void answer(StoredVersion version, JsonObject expected, List<String> accounts) throws IOException {
        List<Call> questions = StoredContent.questions(accounts);
        Path data = version.unpack(work.resolve("asked"));
        try (Receiver receiver = new Receiver(RECEIVER);
                NodeInProcess node = NodeInProcess.start(version.environment(data))) {
            node.awaitServing();
            await().atMost(PATIENCE)
                    .until(() -> isSettled(accounts) && receiver.events().size() >= 2);
            expected.put("deliveries", new JsonArray(new ArrayList<>(receiver.events())));
            List<JsonObject> responded = questions.stream()
                    .map(call -> call.toJson().put("answer", client.ask(call.operation(), call.request())))
                    .toList();
            List<Call> later = StoredContent.laterWrites(accounts);
            later.forEach(this::order);
            await().atMost(PATIENCE).until(this::indexesFollow);
            for (JsonObject question : responded) {
                afterwards(question);
            }
            expected.put("questions", new JsonArray(responded)).put("writes", StoredContent.toJson(later));
        }
    }

    private boolean isSettled(List<String> accounts) {
        JsonObject pending =
                StoredContent.json("{'TableName': 'accounts', 'Key': {'id': {'S': '" + accounts.get(1) + "'}}}");
        JsonObject expired = StoredContent.json("{'TableName': 'sessions', 'Key': {'id': {'S': 'for-seconds'}}}");
        return client.order("GetItem", pending).containsKey("Item")
                && !client.order("GetItem", expired).containsKey("Item");
    }

    /** Returns whether the indexes reflect the added and the deleted order, and likewise the books. */
    private boolean indexesFollow() {
        JsonObject paid = order(StoredContent.query("'IndexName': 'byState', ", "#s", "paid"));
        JsonObject firstDay = order(StoredContent.query("'IndexName': 'byDay', ", "#d", "day 1"));
        String books = order(StoredVectors.searchAll()).encode();
        return paid.encode().contains("day 9")
                && firstDay.getInteger("Count") == 1
                && books.contains("dunes")
                && !books.contains("shells")
                && !order(StoredVectors.searchShelf()).encode().contains("waves");
    }

    private void afterwards(JsonObject question) {
        JsonObject response = client.ask(question.getString("operation"), question.getJsonObject("request"));
        if (question.getString("operation").equals(Client.STREAM_RECORDS)) {
            question.put("more", 2);
        } else if (!response.equals(question.getJsonObject("answer"))) {
            question.put("afterwards", response);
        }
    }
}
