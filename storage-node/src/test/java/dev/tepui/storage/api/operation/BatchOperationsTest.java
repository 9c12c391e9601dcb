package dev.tepui.storage.api.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.node.Features;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.testing.IntegrationTest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Batches that partly fail. {@link GoldenTest} covers the successful ones. */
@Timeout(60)
@IntegrationTest
class BatchOperationsTest {
    private static final ApiModel MODEL = Features.apiModel();

    private final InMemoryPool pool = new InMemoryPool();
    private final FailingGroups groups = new FailingGroups();
    private final Operations operations =
            TestOperations.of(MODEL, pool.environment(groups, ItemSize.COLLECTION_MAX_BYTES));

    @BeforeEach
    void createTable() {
        create("items");
    }

    private void create(String name) {
        call(
                "CreateTable",
                "{'TableName':'" + name + "','BillingMode':'PAY_PER_REQUEST',"
                        + "'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'N'}],"
                        + "'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}]}");
    }

    @Test
    void shouldReturnWritesAsUnprocessedIfTheirGroupIsUnavailable() {
        groups.failure = new Groups.UnavailableException("no leader");
        groups.failing = group -> group == 1;

        String response = call("BatchWriteItem", "{'RequestItems':{'items':[" + puts(25) + "]}}");

        groups.failing = group -> false;
        int unprocessed = count(response, "PutRequest");
        assertThat(unprocessed).isBetween(1, 24);
        assertThat(count(call("Scan", "{'TableName':'items'}"), "'N'")).isEqualTo(25 - unprocessed);
    }

    @Test
    void shouldRerouteWritesDuringAGroupSplit() {
        call("BatchWriteItem", "{'RequestItems':{'items':[" + puts(10) + "]}}");
        pool.split(1, pool.layout().firstHash(1) + 0x1000);

        assertThat(call("BatchWriteItem", "{'RequestItems':{'items':[" + puts(25) + "]}}"))
                .isEqualTo("{'UnprocessedItems':{}}");
        assertThat(pool.layout().count()).isEqualTo(5);
        pool.split(2, pool.layout().firstHash(2) + 0x1000);
        assertThat(count(call("Scan", "{'TableName':'items'}"), "'N'")).isEqualTo(25);
        pool.split(3, pool.layout().firstHash(3) + 0x1000);
        String transaction =
                "{'TransactItems':[" + list(20, id -> "{'Delete':{'TableName':'items','Key':" + key(id) + "}}") + "]}";
        assertThat(call("TransactWriteItems", transaction)).isEqualTo("{}");
        assertThat(count(call("Scan", "{'TableName':'items'}"), "'N'")).isEqualTo(5);
    }

    @Test
    void shouldWriteOneEntryForEachGroup() {
        call("BatchWriteItem", "{'RequestItems':{'items':[" + puts(25) + "]}}");

        assertThat(groups.written).hasSize(4).allMatch(Command.WriteItems.class::isInstance);
    }

    /** A write with an unknown outcome can be retried, because it is idempotent. */
    @Test
    void shouldReturnWritesOfUnknownOutcomeAsUnprocessed() {
        call("BatchWriteItem", "{'RequestItems':{'items':[" + puts(25) + "]}}");
        groups.failure = new Groups.OutcomeUnknownException("lost");
        groups.failing = group -> group == 1;

        String response = call("BatchWriteItem", "{'RequestItems':{'items':[" + deletes(25) + "]}}");

        String again = response.substring("{'UnprocessedItems':".length(), response.length() - 1);
        groups.failing = group -> false;
        assertThat(call("BatchWriteItem", "{'RequestItems':" + again + "}")).isEqualTo("{'UnprocessedItems':{}}");
        assertThat(call("Scan", "{'TableName':'items'}")).isEqualTo("{'Items':[],'Count':0,'ScannedCount':0}");
    }

    @Test
    void shouldCountCapacityOnlyForProcessedWrites() {
        groups.failure = new Groups.UnavailableException("no leader");
        groups.failing = group -> group == 1;

        String response = call(
                "BatchWriteItem", "{'RequestItems':{'items':[" + puts(25) + "]},'ReturnConsumedCapacity':'TOTAL'}");

        assertThat(response)
                .endsWith("'ConsumedCapacity':[{'TableName':'items','CapacityUnits':"
                        + (25.0 - count(response, "PutRequest")) + "}]}");
    }

    @Test
    void shouldFailWhenNothingCouldBeDone() {
        groups.failure = new Groups.UnavailableException("no leader");
        groups.failing = group -> true;

        assertThat(failure("BatchWriteItem", "{'RequestItems':{'items':[" + puts(3) + "]}}"))
                .hasMessage("The service is temporarily unavailable; nothing was changed");
        assertThat(failure("BatchGetItem", "{'RequestItems':{'items':{'Keys':[" + keys(3) + "]}}}"))
                .hasMessage("The service is temporarily unavailable; nothing was changed");
    }

    /** Clients back off longer after throttling than after a server error. */
    @Test
    void shouldThrottleWhenOverloaded() {
        groups.failure = new Groups.OverloadedException("too many requests in flight");
        groups.failing = group -> true;

        assertThat(failure("BatchGetItem", "{'RequestItems':{'items':{'Keys':[" + keys(3) + "]}}}"))
                .hasMessageStartingWith("Throughput exceeds the current capacity of your table or index.")
                .isInstanceOfSatisfying(
                        ApiError.class, error -> assertThat(error.type()).isEqualTo(ApiError.Type.THROTTLING));
    }

    @Test
    void shouldReportAnUnknownOutcomeIfAllWritesHaveOne() {
        groups.failure = new Groups.OutcomeUnknownException("lost");
        groups.failing = group -> true;

        assertThat(failure("BatchWriteItem", "{'RequestItems':{'items':[" + puts(3) + "]}}"))
                .hasMessage("The outcome of the request is unknown");
    }

    @Test
    void shouldReturnUnprocessedKeysWithTheirReadOptions() {
        call("BatchWriteItem", "{'RequestItems':{'items':[" + puts(25) + "]}}");
        groups.failure = new Groups.UnavailableException("no leader");
        groups.failing = group -> group == 1;

        String response = call(
                "BatchGetItem",
                "{'RequestItems':{'items':{'Keys':[" + keys(25) + "],'ConsistentRead':true,"
                        + "'ProjectionExpression':'#i','ExpressionAttributeNames':{'#i':'id'}}}}");

        String options = "'ConsistentRead':true,'ProjectionExpression':'#i','ExpressionAttributeNames':{'#i':'id'}";
        assertThat(response)
                .contains("'UnprocessedKeys':{'items':{'Keys':[{'id':")
                .endsWith("}]," + options + "}}}");
        assertThat(count(response, "'id':{'N'")).isEqualTo(25);
        groups.failing = group -> false;
        String again = response.substring(response.indexOf("'UnprocessedKeys':") + "'UnprocessedKeys':".length());
        String rest = call("BatchGetItem", "{'RequestItems':" + again);
        assertThat(count(response.substring(0, response.indexOf("Unprocessed")), "'id'") + count(rest, "'id'"))
                .isEqualTo(25);
    }

    @Test
    void shouldReturnUnprocessedKeysWithTheLegacyProjection() {
        call("BatchWriteItem", "{'RequestItems':{'items':[" + puts(25) + "]}}");
        groups.failure = new Groups.UnavailableException("no leader");
        groups.failing = group -> group == 1;

        String response = call(
                "BatchGetItem", "{'RequestItems':{'items':{'Keys':[" + keys(25) + "],'AttributesToGet':['id','x']}}}");

        assertThat(response).endsWith("}],'AttributesToGet':['id','x']}}}");
    }

    /** 100 items of 300 KB: 54 of them are less than 16 MB. */
    @Test
    void shouldLeaveKeysUnprocessedWhenTheResponseIsFull() {
        String big = "x".repeat(300 * 1024 - 10);
        for (int i = 0; i < 100; i++) {
            call("PutItem", "{'TableName':'items','Item':{'id':{'N':'" + i + "'},'x':{'S':'" + big + "'}}}");
        }

        String response = call(
                "BatchGetItem",
                "{'RequestItems':{'items':{'Keys':[" + keys(100) + "]}},'ReturnConsumedCapacity':'TOTAL'}");

        assertThat(count(response, "'x':{'S'")).isEqualTo(54);
        assertThat(count(response.substring(response.indexOf("UnprocessedKeys")), "'id'"))
                .isEqualTo(46);
        assertThat(response).endsWith("[{'TableName':'items','CapacityUnits':" + 54 * 75 / 2.0 + "}]}");
    }

    @Test
    void shouldNotFindATableThatIsDroppedMeanwhile() {
        pool.freezeCurrent(true);
        pool.remove("items");

        assertThat(failure("BatchWriteItem", "{'RequestItems':{'items':[" + puts(2) + "]}}"))
                .hasMessage("Requested resource not found");
        assertThat(failure("BatchGetItem", "{'RequestItems':{'items':{'Keys':[" + keys(2) + "]}}}"))
                .hasMessage("Requested resource not found");
    }

    @Test
    void shouldNotRerunASuccessfulWriteWhenAnotherTableIsSealed() {
        create("sealed");
        for (int group = 0; group < pool.count(); group++) {
            pool.write(group, new Command.SealTable(pool.current().get("sealed").number(), 1));
        }
        String sealed = "'sealed':[" + puts(1) + "]";

        assertThat(call("BatchWriteItem", "{'RequestItems':{'items':[" + puts(1) + "]," + sealed + "}}"))
                .isEqualTo("{'UnprocessedItems':{" + sealed + "}}");

        assertThat(groups.written).hasSize(1);
        assertThat(failure("BatchWriteItem", "{'RequestItems':{" + sealed + "}}"))
                .hasMessage("Requested resource not found");
    }

    private String call(String operation, String body) {
        return call(operations, operation, body);
    }

    private static String call(Operations operations, String operation, String body) {
        JsonText out = new JsonText();
        start(operations, operation, body).toCompletableFuture().join().write(out);
        return new String(out.toBytes(), StandardCharsets.UTF_8).replace('"', '\'');
    }

    private ApiError failure(String operation, String body) {
        Throwable failure = catchThrowable(
                () -> start(operations, operation, body).toCompletableFuture().join());
        assertThat(failure).isInstanceOf(CompletionException.class);
        return ApiErrorMapper.toApiError(failure).orElseThrow();
    }

    private static CompletionStage<Operation.ResponseBody> start(Operations operations, String operation, String body) {
        byte[] json = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        Operations.Entry entry = operations.named(operation);
        return entry.operation().handle(TestOperations.call(entry, json));
    }

    private static String puts(int count) {
        return list(count, id -> "{'PutRequest':{'Item':" + key(id) + "}}");
    }

    private static String deletes(int count) {
        return list(count, id -> "{'DeleteRequest':{'Key':" + key(id) + "}}");
    }

    private static String keys(int count) {
        return list(count, BatchOperationsTest::key);
    }

    private static String list(int count, IntFunction<String> element) {
        return IntStream.range(0, count).mapToObj(element).collect(Collectors.joining(","));
    }

    private static String key(int id) {
        return "{'id':{'N':'" + id + "'}}";
    }

    private static int count(String text, String part) {
        return (text.length() - text.replace(part, "").length()) / part.length();
    }

    /** The pool's groups, some of which fail. */
    private final class FailingGroups implements Groups {
        private RuntimeException failure;
        private IntPredicate failing = group -> false;
        private final List<Command> written = new ArrayList<>();

        @Override
        public GroupLayout layout() {
            return pool.layout();
        }

        @Override
        public CompletionStage<GroupLayout> layoutAfter(GroupLayout seen) {
            return pool.layoutAfter(seen);
        }

        @Override
        public long appliedIndex(int group) {
            return pool.appliedIndex(group);
        }

        @Override
        public CompletionStage<Reply> write(int group, Command command) {
            written.add(command);
            return failing.test(group) ? CompletableFuture.failedFuture(failure) : pool.write(group, command);
        }

        @Override
        public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
            return failing.test(group) ? CompletableFuture.failedFuture(failure) : pool.read(group, read, consistent);
        }
    }
}
