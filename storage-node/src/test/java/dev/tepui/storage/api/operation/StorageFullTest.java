package dev.tepui.storage.api.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.node.Features;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.protection.ProtectedGroups;
import dev.tepui.storage.pool.request.protection.StorageQuotas;
import dev.tepui.storage.pool.request.protection.TenantSizes;
import dev.tepui.storage.pool.request.protection.VectorWrites;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.testing.IntegrationTest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The behaviour that clients see while all groups' disks, or their members' vector memory, are almost full. */
@Timeout(60)
@IntegrationTest
class StorageFullTest {
    private static final ApiModel MODEL = Features.apiModel();
    private static final String REJECTION =
            "The storage of the table is almost full; nothing was changed. Items can be read and deleted";

    private static final String VECTOR = "'v':{'L':[{'N':'1'},{'N':'2'}]}";
    private static final String PUT_VECTOR = "{'TableName':'vectors','Item':{'id':{'N':'2'}," + VECTOR + "}}";

    private final InMemoryPool pool = new InMemoryPool();
    private boolean low;
    private IntPredicate lowMemory = group -> false;
    private final Groups groups = new ProtectedGroups(
            pool,
            group -> low,
            new VectorWrites(() -> true, () -> true, group -> lowMemory.test(group), pool::current, pool::groupOf),
            new StorageQuotas(
                    pool::current, table -> Account.OWNER, new TenantSizes(pool::current, pool, pool::nowMillis)));
    private final Operations operations =
            TestOperations.of(MODEL, pool.environment(groups, ItemSize.COLLECTION_MAX_BYTES));

    @BeforeEach
    void createTable() {
        call(
                "CreateTable",
                "{'TableName':'items','BillingMode':'PAY_PER_REQUEST',"
                        + "'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'N'}],"
                        + "'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}]}");
        call("PutItem", "{'TableName':'items','Item':{'id':{'N':'1'},'v':{'S':'kept'}}}");
        low = true;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "PutItem | {'TableName':'items','Item':{'id':{'N':'2'}}}",
                "UpdateItem | {'TableName':'items','Key':{'id':{'N':'1'}},'UpdateExpression':'REMOVE v'}",
                "BatchWriteItem | {'RequestItems':{'items':[{'PutRequest':{'Item':{'id':{'N':'2'}}}}]}}",
                "TransactWriteItems | {'TransactItems':[{'Put':{'TableName':'items','Item':{'id':{'N':'2'}}}},"
                        + "{'Delete':{'TableName':'items','Key':{'id':{'N':'1'}}}}]}",
                "ExecuteStatement | {'Statement':'INSERT INTO items VALUE {~id~: 2}'}"
            })
    void shouldRejectWritesThatAddDataAndChangeNothing(String operation, String request) {
        assertThat(catchThrowable(() -> call(operation, request)))
                .isInstanceOf(ApiError.class)
                .hasMessage(REJECTION)
                .extracting(error -> ((ApiError) error).type())
                .isEqualTo(ApiError.Type.INTERNAL_SERVER_ERROR);
        assertThat(call("Scan", "{'TableName':'items'}")).contains("'Count':1").contains("kept");
        low = false;
        call(operation, request);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "DeleteItem | {'TableName':'items','Key':{'id':{'N':'1'}}}",
                "BatchWriteItem | {'RequestItems':{'items':[{'DeleteRequest':{'Key':{'id':{'N':'1'}}}}]}}",
                "TransactWriteItems | {'TransactItems':[{'Delete':{'TableName':'items','Key':{'id':{'N':'1'}}}},"
                        + "{'ConditionCheck':{'TableName':'items','Key':{'id':{'N':'3'}},"
                        + "'ConditionExpression':'attribute_not_exists(id)'}}]}"
            })
    void shouldDelete(String operation, String request) {
        call(operation, request);
        assertThat(call("Scan", "{'TableName':'items'}")).contains("'Count':0");
    }

    @Test
    void shouldLeaveThePutsOfABatchUnprocessedAndApplyItsDeletes() {
        String response = call(
                "BatchWriteItem",
                "{'RequestItems':{'items':[{'PutRequest':{'Item':{'id':{'N':'2'}}}},"
                        + "{'DeleteRequest':{'Key':{'id':{'N':'1'}}}}]}}");
        assertThat(response).contains("PutRequest").doesNotContain("DeleteRequest");
        assertThat(call("Scan", "{'TableName':'items'}")).contains("'Count':0");
    }

    /** Archiving to the object store frees space. */
    @Test
    void shouldLoadNoTablesButContinueArchiving() {
        assertThat(groups.write(0, new Command.LoadItems(1, List.of(), null))).isCompletedExceptionally();
        assertThat(groups.write(0, new Command.NoteArchived(List.of()))).isCompletedWithValue(new Reply.Done());
        assertThat(groups.write(0, new Command.MarkTime(1_000))).isCompletedWithValue(new Reply.Done());
    }

    private void createTableWithVectors() {
        low = false;
        call(
                "CreateTable",
                "{'TableName':'vectors','BillingMode':'PAY_PER_REQUEST',"
                        + "'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'N'}],"
                        + "'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],"
                        + "'VectorIndexes':[{'IndexName':'near','VectorAttribute':{'AttributeName':'v'},"
                        + "'Dimensions':2,'DistanceFunction':'COSINE','Projection':{'ProjectionType':'KEYS_ONLY'}}]}");
        call("PutItem", "{'TableName':'vectors','Item':{'id':{'N':'1'}," + VECTOR + "}}");
        lowMemory = group -> true;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "PutItem | " + PUT_VECTOR,
                "UpdateItem | {'TableName':'vectors','Key':{'id':{'N':'1'}},'UpdateExpression':'SET v = :v',"
                        + "'ExpressionAttributeValues':{':v':{'L':[{'N':'3'},{'N':'4'}]}}}",
                "BatchWriteItem | {'RequestItems':{'vectors':[{'PutRequest':{'Item':{'id':{'N':'2'}," + VECTOR
                        + "}}}]}}",
                "TransactWriteItems | {'TransactItems':[{'Put':" + PUT_VECTOR
                        + "},{'Delete':{'TableName':'vectors','Key':{'id':{'N':'1'}}}}]}",
                "ExecuteStatement | {'Statement':'INSERT INTO vectors VALUE {~id~: 2, ~v~: [5, 6]}'}"
            })
    void shouldRejectVectorsWithANonRetryableError(String operation, String request) {
        createTableWithVectors();
        assertThat(catchThrowable(() -> call(operation, request)))
                .isInstanceOf(ApiError.class)
                .hasMessageStartingWith("The memory for the vectors of the table's indexes is almost full; nothing was")
                .hasMessageContaining("spec.vectorMemoryPercent")
                .extracting(error -> ((ApiError) error).type())
                .isEqualTo(ApiError.Type.VALIDATION);
        assertThat(call("Scan", "{'TableName':'vectors'}")).contains("'Count':1", "{'N':'1'},{'N':'2'}");
        lowMemory = group -> false;
        call(operation, request);
    }

    @Test
    void shouldAcceptWritesWithoutVectors() {
        createTableWithVectors();
        call("PutItem", "{'TableName':'vectors','Item':{'id':{'N':'2'}}}");
        call("UpdateItem", "{'TableName':'vectors','Key':{'id':{'N':'1'}},'UpdateExpression':'SET w = id'}");
        call("UpdateItem", "{'TableName':'vectors','Key':{'id':{'N':'1'}},'UpdateExpression':'REMOVE v'}");
        assertThat(call(
                        "BatchWriteItem",
                        "{'RequestItems':{'vectors':[{'DeleteRequest':{'Key':{'id':{'N':'1'}}}},"
                                + "{'PutRequest':{'Item':{'id':{'N':'3'}," + VECTOR + "}}},"
                                + "{'PutRequest':{'Item':{'id':{'N':'2'},'w':{'N':'2'}}}}]}}"))
                .isEqualTo(
                        "{'UnprocessedItems':{'vectors':[{'PutRequest':{'Item':{'id':{'N':'3'}," + VECTOR + "}}}]}}");
        assertThat(call("Scan", "{'TableName':'vectors'}")).contains("'Count':1", "'w':{'N':'2'}");
    }

    /** The index entry may be on other members than the item. */
    @Test
    void shouldRejectAVectorOnlyIfTheGroupOfItsEntryIsFull() {
        createTableWithVectors();
        for (String request : List.of(
                "PutItem {'TableName':'vectors','Item':{'id':{'N':'#'}," + VECTOR + "}}",
                "UpdateItem {'TableName':'vectors','Key':{'id':{'N':'#'}},'UpdateExpression':'SET v = :v',"
                        + "'ExpressionAttributeValues':{':v':{'L':[{'N':'3'},{'N':'4'}]}}}")) {
            String[] parts = request.split(" ", 2);
            for (int id = 0; id < 20; id++) {
                String body = parts[1].replace("#", Integer.toString(id));
                long rejecting = IntStream.range(0, pool.count())
                        .filter(full -> {
                            lowMemory = group -> group == full;
                            return catchThrowable(() -> call(parts[0], body)) != null;
                        })
                        .count();
                assertThat(rejecting).as(body).isEqualTo(1);
            }
        }
    }

    /** A new index waits for space, but regions must have the same items. */
    @Test
    void shouldPauseBackfillButAcceptAlreadyCommittedChanges() {
        createTableWithVectors();
        Table table = pool.current().get("vectors");
        int index = table.vectorSchemas().getFirst().number();
        Bytes start = new Bytes(new byte[0]);
        assertThat(groups.write(
                        0,
                        new Command.RecordItems(
                                table.number(),
                                ConsumerPropagationStep.captureOfIndex(index),
                                start,
                                List.of(),
                                null,
                                Command.RecordItems.UNLIMITED)))
                .isCompletedExceptionally();
        assertThat(groups.write(
                        0,
                        new Command.RecordItems(
                                table.number(), "region eu 1", start, List.of(), null, Command.RecordItems.UNLIMITED)))
                .isCompleted();
    }

    private String call(String operation, String body) {
        byte[] json = body.replace('\'', '"').replace('~', '\'').getBytes(StandardCharsets.UTF_8);
        Operations.Entry entry = operations.named(operation);
        Call call = TestOperations.call(entry, json);
        JsonText out = new JsonText();
        try {
            entry.operation().handle(call).toCompletableFuture().join().write(out);
        } catch (CompletionException failed) {
            throw ApiErrorMapper.toApiError(failed).orElseThrow();
        }
        return new String(out.toBytes(), StandardCharsets.UTF_8).replace('"', '\'');
    }
}
