package dev.tepui.storage.api.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.node.Features;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.shape.ApiModel;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A table with a local secondary index, whose item collections are limited to two kilobytes. */
class ItemCollectionTest {
    private static final ApiModel MODEL = Features.apiModel();
    private static final String BIG = "x".repeat(900);

    private final InMemoryPool pool = new InMemoryPool();
    private final Operations operations = TestOperations.of(MODEL, pool.environment(pool, 2_000));

    @BeforeEach
    void createTable() {
        call(
                "CreateTable",
                "{'TableName':'lines','BillingMode':'PAY_PER_REQUEST','AttributeDefinitions':["
                        + "{'AttributeName':'order','AttributeType':'S'},{'AttributeName':'line','AttributeType':'N'},"
                        + "{'AttributeName':'sku','AttributeType':'S'}],'KeySchema':["
                        + "{'AttributeName':'order','KeyType':'HASH'},{'AttributeName':'line','KeyType':'RANGE'}],"
                        + "'LocalSecondaryIndexes':[{'IndexName':'bySku','KeySchema':["
                        + "{'AttributeName':'order','KeyType':'HASH'},{'AttributeName':'sku','KeyType':'RANGE'}],"
                        + "'Projection':{'ProjectionType':'ALL'}}]}");
        call("PutItem", "{'TableName':'lines','Item':{'order':{'S':'o'},'line':{'N':'1'},'x':{'S':'" + BIG + "'}}}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "PutItem | {'TableName':'lines','Item':{'order':{'S':'o'},'line':{'N':'2'},"
                        + "'sku':{'S':'a'},'x':{'S':'BIG'}}}",
                "UpdateItem | {'TableName':'lines','Key':{'order':{'S':'o'},'line':{'N':'2'}},"
                        + "'AttributeUpdates':{'sku':{'Value':{'S':'a'}},'x':{'Value':{'S':'BIG'}}}}",
                "BatchWriteItem | {'RequestItems':{'lines':[{'PutRequest':{'Item':"
                        + "{'order':{'S':'o'},'line':{'N':'2'},'sku':{'S':'a'},'x':{'S':'BIG'}}}}]}}",
            })
    void shouldRejectAWriteThatMakesACollectionTooLarge(String operation, String body) {
        Throwable failure = catchThrowable(() -> call(operation, body.replace("BIG", BIG)));

        ApiError error = ApiErrorMapper.toApiError(failure).orElseThrow();
        assertThat(error.type()).isEqualTo(ApiError.Type.ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED);
        assertThat(error).hasMessage("Collection size exceeded.");
    }

    @Test
    void shouldAcceptTheSameItemInAnotherCollection() {
        assertThat(call(
                        "PutItem",
                        "{'TableName':'lines','Item':{'order':{'S':'p'},'line':{'N':'2'},'sku':{'S':'a'},'x':{'S':'"
                                + BIG + "'}},'ReturnItemCollectionMetrics':'SIZE'}"))
                .isEqualTo("{'ItemCollectionMetrics':{'ItemCollectionKey':{'order':{'S':'p'}},"
                        + "'SizeEstimateRangeGB':[0.0,1.0]}}");
    }

    @Test
    void shouldNameTheTableInConsumedCapacityAsTheRequestDoes() {
        String arn = "arn:aws:dynamodb:us-east-1:000000000000:table/lines";

        assertThat(call(
                        "DeleteItem",
                        "{'TableName':'" + arn + "','Key':{'order':{'S':'q'},'line':{'N':'1'}},"
                                + "'ReturnConsumedCapacity':'TOTAL'}"))
                .isEqualTo("{'ConsumedCapacity':{'TableName':'" + arn + "','CapacityUnits':1.0}}");
    }

    private String call(String operation, String body) {
        byte[] json = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        JsonText out = new JsonText();
        Operations.Entry entry = operations.named(operation);
        entry.operation()
                .handle(TestOperations.call(entry, json))
                .toCompletableFuture()
                .join()
                .write(out);
        return new String(out.toBytes(), StandardCharsets.UTF_8).replace('"', '\'');
    }
}
