package dev.tepui.storage.feature.importexport.bulk;

import static dev.tepui.storage.feature.importexport.bulk.BulkPutServer.records;
import static dev.tepui.storage.feature.importexport.bulk.BulkPutServer.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.group.statemachine.Machines;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Transaction;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.table.ReplicaChange;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests bulk puts that are cancelled, interrupted or denied, or whose table or groups change while they run. */
@IntegrationTest
class BulkPutFaultsTest {
    @TempDir
    private static Path directory;

    private static BulkPutServer server;

    @BeforeAll
    static void start() {
        server = new BulkPutServer(directory);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @AfterEach
    void heal() {
        server.interceptor = Supplier::get;
        server.caller = new Principal.Root("AKIA1");
        server.mode = AccessSettings.Mode.REQUIRED;
        server.leads = true;
    }

    /** Starts a job that its rate limit keeps running for ten seconds, and waits for its first records. */
    private static String startSlowJob(String table) {
        server.upload(table + "/a", records("a", 10_000));
        String job = server.start(request(table).put("MaxWriteRequestUnits", 1024));
        server.awaitState(job, state -> {
            server.skippedMillis.addAndGet(100);
            return state.getInteger("ProcessedItemCount") > 0;
        });
        return job;
    }

    /** Lets time pass quickly until the job has ended. */
    private static JsonObject hurry(String job) {
        return server.awaitState(job, state -> {
            server.skippedMillis.addAndGet(250);
            return state.containsKey("EndTime");
        });
    }

    /** Interrupts all parts, and waits until they have ended. */
    private static void loseLeadership() {
        server.leads = false;
        await().atMost(BulkPutServer.PATIENCE)
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().startsWith("job-01764")));
    }

    @Test
    void shouldLeaveExactlyTheRecordsOfTheManifestWhenCancelled() {
        server.createTable("cancelled");
        String job = startSlowJob("cancelled");

        assertThat(server.succeed("CancelBulkOperation", job).getString("BulkOperationStatus"))
                .isEqualTo("CANCELLING");

        JsonObject ended = server.awaitEnd(job);
        int processed = ended.getInteger("ProcessedItemCount");
        assertThat(ended.getString("BulkOperationStatus")).isEqualTo("CANCELLED");
        assertThat(ended.getString("FailureCode")).isEqualTo("RequestCancelled");
        assertThat(server.manifest("cancelled")).containsExactly("a PARTIALLY_PROCESSED [[0," + (processed - 1) + "]]");
        assertThat(server.scan("cancelled", null))
                .extracting(item ->
                        Integer.parseInt(item.getJsonObject("pk").getString("S").substring(1)))
                .hasSize(processed)
                .allMatch(number -> number < processed);
    }

    @Test
    void shouldNotClaimToKnowWhatAnInterruptedAttemptHasWritten() {
        server.createTable("unknown");
        String job = startSlowJob("unknown");
        loseLeadership();
        server.succeed("CancelBulkOperation", job);

        server.leads = true;

        assertThat(server.awaitEnd(job).getString("BulkOperationStatus")).isEqualTo("CANCELLED");
        assertThat(server.manifest("unknown")).containsExactly("a NOT_AVAILABLE null");
    }

    @Test
    void shouldResumeFromItsCheckpointAfterALeaderChange() {
        server.createTable("resumed");
        String job = startSlowJob("resumed");
        loseLeadership();
        server.succeed("DeleteItem", "{`TableName`:`resumed`,`Key`:{`pk`:{`S`:`a0`},`sk`:{`N`:`0`}}}");

        server.leads = true;

        JsonObject ended = hurry(job);
        assertThat(ended.getString("BulkOperationStatus")).isEqualTo("COMPLETED");
        assertThat(ended.getInteger("ProcessedItemCount")).isEqualTo(10_000);
        assertThat(server.scan("resumed", null))
                .as("the first record is not written again")
                .hasSize(9_999);
        assertThat(server.manifest("resumed")).containsExactly("a FULLY_PROCESSED [[0,9999]]");
    }

    @Test
    void shouldNotUndoClientWritesWhenItRetriesAfterLostRepliesAndASplit() {
        server.createTable("once");
        server.upload("once/a", records("a", 200));
        CompletableFuture<Reply> lost = new CompletableFuture<>();
        server.interceptor = write -> write.get().thenCompose(reply -> lost);
        String job = server.start(request("once"));
        await().atMost(BulkPutServer.PATIENCE)
                .until(() -> !server.scan("once", null).isEmpty());
        loseLeadership();
        List<JsonObject> written = server.scan("once", null);
        written.forEach(item -> server.succeed(
                "DeleteItem", JsonObject.of("TableName", "once", "Key", item).encode()));
        server.pool().split(0, 0x1000).run();
        server.interceptor = Supplier::get;

        server.leads = true;

        assertThat(hurry(job).getInteger("ProcessedItemCount")).isEqualTo(200);
        assertThat(server.scan("once", null)).hasSize(200 - written.size()).doesNotContainAnyElementsOf(written);
        assertThat(server.run(request("once")).getString("BulkOperationStatus")).isEqualTo("COMPLETED");
        assertThat(server.scan("once", null))
                .as("another job writes the same records")
                .hasSize(200);
    }

    @Test
    void shouldNotResumeInAModifiedObject() {
        server.createTable("modified");
        String job = startSlowJob("modified");
        loseLeadership();
        server.upload("modified/a", records("b", 9_000));

        server.leads = true;

        assertThat(server.awaitEnd(job).getString("FailureCode")).isEqualTo("ObjectModifiedInS3DuringImport");
        assertThat(server.scan("modified", null))
                .noneMatch(item -> item.encode().contains("\"b"));
    }

    @Test
    void shouldRetryAfterSplitsLostRepliesAndFullDisks() {
        server.createTable("faults");
        server.upload("faults/a", records("a", 1_000));
        AtomicInteger writes = new AtomicInteger();
        Queue<Runnable> announcements = new ConcurrentLinkedQueue<>();
        server.interceptor = write -> switch (writes.incrementAndGet()) {
            case 1 -> {
                announcements.add(server.pool().split(0, 0x2000));
                yield write.get();
            }
            case 2 ->
                write.get()
                        .thenCompose(
                                lost -> CompletableFuture.failedFuture(new Groups.OutcomeUnknownException("lost")));
            case 3 -> CompletableFuture.failedFuture(new Groups.StorageFullException());
            default ->
                write.get().thenApply(reply -> {
                    if (reply instanceof Reply.Moved) {
                        announcements.remove().run();
                    }
                    return reply;
                });
        };

        JsonObject ended = server.run(request("faults"));

        assertThat(announcements).as("the job has met the split").isEmpty();
        assertThat(ended.getString("BulkOperationStatus")).isEqualTo("COMPLETED");
        assertThat(ended.getInteger("ProcessedItemCount")).isEqualTo(1_000);
        assertThat(server.scan("faults", null)).hasSize(1_000);
    }

    @Test
    void shouldWaitForTheLockOfATransaction() {
        server.createTable("locked");
        server.upload("locked/a", records("a", 1));
        Table table = server.pool().current().get("locked");
        ItemKey key = ItemKey.of(
                table.number(),
                KeyCodec.of(table)
                        .encode(Map.of("pk", new AttributeValue.S("a0"), "sk", new AttributeValue.N(BigDecimal.ZERO))));
        int group = server.pool().groupOf(key.hash());
        Transaction other = new Transaction(
                UUID.randomUUID(), 77, List.of(group, 77), server.pool().appliedIndex(group), null);
        server.pool()
                .write(group, new Command.PrepareTransaction(other, List.of((Command.OfItem) Machines.delete(key))));
        AtomicInteger writes = new AtomicInteger();
        server.interceptor = write -> {
            if (writes.incrementAndGet() == 3) {
                server.pool().write(group, new Command.FinishTransaction(other.id(), true));
            }
            return write.get();
        };

        assertThat(server.run(request("locked")).getString("BulkOperationStatus"))
                .isEqualTo("COMPLETED");
        assertThat(writes).hasValue(3);
        assertThat(server.scan("locked", null))
                .as("the put follows the transaction's delete")
                .hasSize(1);
    }

    @Test
    void shouldFailWithAManifestWhenTheTableIsDeletedAndNotWriteToItsSuccessor() {
        server.createTable("deleted");
        String job = startSlowJob("deleted");

        server.succeed("DeleteTable", "{`TableName`:`deleted`}");
        server.createTable("deleted");

        assertThat(server.awaitEnd(job).getString("FailureCode")).isEqualTo("DynamoDBResourceNotFoundException");
        assertThat(server.manifest("deleted")).hasSize(1);
        assertThat(server.scan("deleted", null)).isEmpty();
    }

    /** A restore in place seals the groups, possibly before this member's catalogue shows the new generation. */
    @Test
    void shouldNotCountRecordsThatASealedTableHasRejected() {
        server.createTable("sealed");
        server.upload("sealed/a", records("a", 100));
        Command seal =
                new Command.SealTable(server.pool().current().get("sealed").number(), 2);
        IntStream.range(0, server.pool().count()).forEach(group -> server.pool().write(group, seal));

        JsonObject ended = server.run(request("sealed"));

        assertThat(ended.getString("FailureCode")).isEqualTo("DynamoDBResourceNotFoundException");
        assertThat(ended.getInteger("ProcessedItemCount")).isZero();
        assertThat(server.manifest("sealed")).containsExactly("a NOT_AVAILABLE null");
    }

    @Test
    void shouldNotStartOnAGlobalTable() {
        server.createTable("replicated");
        server.pool().change("replicated", TableChange.of(new ReplicaChange("eu-west-1", true)));

        assertThat(server.call("StartBulkPutItems", request("replicated").encode())
                        .getString("message"))
                .contains("not supported for global tables");
    }

    @Test
    void shouldNotStartWhileAnIndexIsBuilt() {
        server.createTable("indexed");
        server.pool().stopIndexesAt(TableIndex.Status.BACKFILLING);
        server.succeed("UpdateTable", """
                {`TableName`: `indexed`, `AttributeDefinitions`: [{`AttributeName`: `a`, `AttributeType`: `S`}],
                 `GlobalSecondaryIndexUpdates`: [{`Create`: {`IndexName`: `more`,
                   `KeySchema`: [{`AttributeName`: `a`, `KeyType`: `HASH`}], `Projection`: {`ProjectionType`: `ALL`}}}]}
                """);

        JsonObject response =
                server.call("StartBulkPutItems", request("indexed").encode());

        server.pool().stopIndexesAt(null);
        assertThat(response.encode()).contains("ResourceInUseException", "ongoing index operations");
    }

    @Test
    void shouldRequireRolesForEachOperationAndStopWhenOneIsRevoked() {
        server.createTable("roles");
        server.caller = new Principal.ServiceAccount("shop", "web", "pod", "ASIA1", null);
        server.grant("WRITE_ITEMS roles");
        assertThat(server.call("StartBulkPutItems", request("roles").encode()).encode())
                .contains("AccessDeniedException", "dynamodb:StartBulkOperation");
        server.grant("READ_ITEMS null");
        assertThat(server.call("StartBulkPutItems", request("roles").encode()).encode())
                .contains("AccessDeniedException", "dynamodb:BulkPutItems");
        server.grant("READ_ITEMS null", "WRITE_ITEMS roles", "GET_TABLE roles");
        String job = startSlowJob("roles");

        server.grant("READ_ITEMS null", "WRITE_ITEMS other", "GET_TABLE roles");

        assertThat(server.call("CancelBulkOperation", job).encode()).contains("AccessDeniedException");
        JsonObject ended = hurry(job);
        assertThat(ended.getString("FailureCode")).isEqualTo("DynamoDBAccessDeniedException");
        assertThat(server.call("DescribeBulkOperation", job.replaceFirst("-0", "-f"))
                        .encode())
                .as("an unknown job")
                .contains("AccessDeniedException");
        heal();
        assertThat(server.scan("roles", null)).hasSize(ended.getInteger("ProcessedItemCount"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            keys       | ForAnyValue:StringLike   | LeadingKeys  | b*
            attributes | ForAnyValue:StringEquals | Attributes   | secret
            images     | StringEquals             | ReturnValues | ALL_OLD
            """)
    void shouldStopAtTheFirstRecordThatAPolicyDenies(String table, String operator, String key, String value) {
        server.createTable(table);
        String arn = "arn:aws:dynamodb:us-east-1:000000000000:table/" + table;
        String policy = """
                {"Version": "2012-10-17", "Statement": [{"Effect": "Deny", "Principal": "*", "Resource": "%s",
                 "Action": "dynamodb:BulkPutItems", "Condition": {"%s": {"dynamodb:%s": "%s"}}}]}
                """.formatted(arn, operator, key, value);
        server.succeed(
                "PutResourcePolicy",
                JsonObject.of("ResourceArn", arn, "Policy", policy).encode());
        server.upload(
                table + "/a",
                records("a", 3)
                        + "{`Item`:{`pk`:{`S`:`b`},`sk`:{`N`:`0`}},"
                        + "`ConditionExpression`:`attribute_not_exists(secret)`}"
                        + records("c", 3));

        JsonObject ended = server.run(request(table));

        assertThat(ended.getString("FailureCode")).isEqualTo("DynamoDBAccessDeniedException");
        assertThat(server.scan(table, null)).hasSize(3);
        assertThat(server.manifest(table)).containsExactly("a PARTIALLY_PROCESSED [[0,2]]");
    }

    @Test
    void shouldStopTheJobOfAnUnauthenticatedClientOnceAuthenticationIsRequired() {
        server.createTable("observed");
        server.mode = AccessSettings.Mode.OBSERVE;
        server.caller = Principal.Anonymous.INSTANCE;
        String job = startSlowJob("observed");

        heal();

        assertThat(hurry(job).getString("FailureCode")).isEqualTo("DynamoDBAccessDeniedException");
    }
}
