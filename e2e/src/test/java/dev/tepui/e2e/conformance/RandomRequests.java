package dev.tepui.e2e.conformance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BatchGetItemRequest;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.ComparisonOperator;
import software.amazon.awssdk.services.dynamodb.model.Condition;
import software.amazon.awssdk.services.dynamodb.model.ConditionalOperator;
import software.amazon.awssdk.services.dynamodb.model.CreateTableRequest;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbRequest;
import software.amazon.awssdk.services.dynamodb.model.GetItemRequest;
import software.amazon.awssdk.services.dynamodb.model.GlobalSecondaryIndex;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.KeysAndAttributes;
import software.amazon.awssdk.services.dynamodb.model.ProjectionType;
import software.amazon.awssdk.services.dynamodb.model.PutItemRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.ReturnConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.ReturnItemCollectionMetrics;
import software.amazon.awssdk.services.dynamodb.model.ReturnValue;
import software.amazon.awssdk.services.dynamodb.model.ReturnValuesOnConditionCheckFailure;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;
import software.amazon.awssdk.services.dynamodb.model.ScanRequest;
import software.amazon.awssdk.services.dynamodb.model.Select;
import software.amazon.awssdk.services.dynamodb.model.TransactGetItem;
import software.amazon.awssdk.services.dynamodb.model.TransactGetItemsRequest;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItemsRequest;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/** Generates random requests for a small set of items in a table, so that most requests find an item. */
final class RandomRequests {
    /** The key of the indexes. */
    private static final String SCORE = "score";

    private static final String LOCAL = "local";
    private static final List<Boolean> BOOLEANS = List.of(false, true);
    private static final List<Integer> LIMITS = List.of(1, 2, 100);
    private static final List<ReturnConsumedCapacity> CAPACITIES =
            List.of(ReturnConsumedCapacity.NONE, ReturnConsumedCapacity.TOTAL, ReturnConsumedCapacity.INDEXES);
    private static final List<ReturnItemCollectionMetrics> METRICS =
            List.of(ReturnItemCollectionMetrics.NONE, ReturnItemCollectionMetrics.SIZE);
    private static final List<ReturnValue> REPLACED = List.of(ReturnValue.NONE, ReturnValue.ALL_OLD);
    private static final List<ReturnValue> UPDATED = List.of(
            ReturnValue.NONE,
            ReturnValue.ALL_OLD,
            ReturnValue.UPDATED_OLD,
            ReturnValue.ALL_NEW,
            ReturnValue.UPDATED_NEW);
    private static final List<ReturnValuesOnConditionCheckFailure> FAILED =
            List.of(ReturnValuesOnConditionCheckFailure.NONE, ReturnValuesOnConditionCheckFailure.ALL_OLD);

    private final Random random;
    private final RandomValues any;
    private final String table;
    private final ScalarAttributeType partition;
    private final ScalarAttributeType sort;

    /** The table must have the {@linkplain #define definition} for these types. */
    RandomRequests(Random random, String table, ScalarAttributeType partition, ScalarAttributeType sort) {
        this.random = random;
        this.any = new RandomValues(random);
        this.table = table;
        this.partition = partition;
        this.sort = sort;
    }

    /** Defines a table with the keys {@code pk} and, unless {@code sort} is null, {@code sk}, and with indexes. */
    static void define(CreateTableRequest.Builder table, ScalarAttributeType partition, ScalarAttributeType sort) {
        if (sort == null) {
            Schema.partitionKey(table, "pk", partition);
        } else {
            Schema.keys(table, partition, sort);
            table.localSecondaryIndexes(Schema.localIndex(LOCAL, SCORE, ProjectionType.INCLUDE, "a"));
        }
        Schema.attribute(table, SCORE, ScalarAttributeType.N);
        table.globalSecondaryIndexes(GlobalSecondaryIndex.builder()
                .indexName("global")
                .keySchema(Schema.key(SCORE, KeyType.HASH))
                .projection(kind -> kind.projectionType(ProjectionType.KEYS_ONLY))
                .build());
    }

    private Map<String, AttributeValue> key() {
        Map<String, AttributeValue> key = new HashMap<>();
        key.put("pk", any.key(partition));
        if (sort != null) {
            key.put("sk", any.key(sort));
        }
        return key;
    }

    /** Keys of different items. */
    private List<Map<String, AttributeValue>> keys() {
        Set<Map<String, AttributeValue>> keys = new HashSet<>();
        IntStream.rangeClosed(0, random.nextInt(5)).forEach(i -> keys.add(key()));
        return new ArrayList<>(keys);
    }

    private Map<String, AttributeValue> item(Map<String, AttributeValue> key) {
        return Values.join(any.attributes(), random.nextInt(4) == 0 ? Map.of() : score(), key);
    }

    private Map<String, AttributeValue> score() {
        return Map.of(SCORE, any.key(ScalarAttributeType.N));
    }

    /**
     * Returns null half of the time. The expression is built only if it is used, so that no placeholders are unused.
     */
    private String perhaps(Supplier<String> expression) {
        return random.nextBoolean() ? expression.get() : null;
    }

    /** Returns one of the values or null, because clients encode an unset option in different ways. */
    private <T> T option(List<T> values) {
        return random.nextInt(3) == 0 ? null : any.one(values);
    }

    /** A request that changes nothing. */
    DynamoDbRequest read() {
        RandomExpressions its = new RandomExpressions(random);
        return switch (random.nextInt(9)) {
            case 0, 1 ->
                GetItemRequest.builder()
                        .tableName(table)
                        .key(key())
                        .consistentRead(option(BOOLEANS))
                        .projectionExpression(perhaps(its::projection))
                        .expressionAttributeNames(its.names())
                        .returnConsumedCapacity(option(CAPACITIES))
                        .build();
            case 2, 3 -> query(its);
            case 4, 5 -> scan(its);
            case 6 ->
                BatchGetItemRequest.builder()
                        .requestItems(Map.of(
                                table,
                                KeysAndAttributes.builder()
                                        .keys(keys())
                                        .consistentRead(option(BOOLEANS))
                                        .projectionExpression(perhaps(its::projection))
                                        .expressionAttributeNames(its.names())
                                        .build()))
                        .returnConsumedCapacity(option(CAPACITIES))
                        .build();
            case 7 ->
                TransactGetItemsRequest.builder()
                        .transactItems(keys().stream().map(this::read).toList())
                        .returnConsumedCapacity(option(CAPACITIES))
                        .build();
            default -> legacyRead();
        };
    }

    private QueryRequest query(RandomExpressions its) {
        String index = index();
        Map<String, AttributeValue> key = key();
        String projection = perhaps(its::projection);
        return QueryRequest.builder()
                .tableName(table)
                .indexName(index)
                .keyConditionExpression(its.keyCondition(index == null ? key : Map.of("pk", key.get("pk"))))
                .filterExpression(index == null ? perhaps(its::condition) : null)
                .projectionExpression(projection)
                .select(select(index, projection))
                .exclusiveStartKey(sort == null ? null : startKey(index, key))
                .expressionAttributeNames(its.names())
                .expressionAttributeValues(its.values())
                .scanIndexForward(option(BOOLEANS))
                .consistentRead(option(BOOLEANS))
                .limit(option(LIMITS))
                .returnConsumedCapacity(option(CAPACITIES))
                .build();
    }

    private ScanRequest scan(RandomExpressions its) {
        String index = index();
        String projection = perhaps(its::projection);
        boolean isParallel = random.nextInt(3) == 0;
        return ScanRequest.builder()
                .tableName(table)
                .indexName(index)
                .filterExpression(perhaps(its::condition))
                .projectionExpression(projection)
                .select(select(index, projection))
                .exclusiveStartKey(isParallel ? null : startKey(index, key()))
                .expressionAttributeNames(its.names())
                .expressionAttributeValues(its.values())
                .segment(isParallel ? random.nextInt(2) : null)
                .totalSegments(isParallel ? 2 : null)
                .consistentRead(option(BOOLEANS))
                .limit(option(LIMITS))
                .returnConsumedCapacity(option(CAPACITIES))
                .build();
    }

    /** The local index, or null for the table. No request reads the global index, because it may lag. */
    private String index() {
        return sort != null && random.nextBoolean() ? LOCAL : null;
    }

    private Select select(String index, String projection) {
        if (projection != null) {
            return option(List.of(Select.SPECIFIC_ATTRIBUTES));
        }
        Select usual = index == null ? Select.ALL_ATTRIBUTES : Select.ALL_PROJECTED_ATTRIBUTES;
        return option(List.of(usual, Select.ALL_ATTRIBUTES, Select.COUNT));
    }

    /** Returns null for a first page. */
    private Map<String, AttributeValue> startKey(String index, Map<String, AttributeValue> key) {
        if (random.nextInt(3) > 0) {
            return null;
        }
        return index == null ? key : Values.join(key, score());
    }

    /** Clients translate legacy parameters to expressions. */
    private DynamoDbRequest legacyRead() {
        Condition equal = Condition.builder()
                .comparisonOperator(ComparisonOperator.EQ)
                .attributeValueList(key().get("pk"))
                .build();
        Condition present = Condition.builder()
                .comparisonOperator(any.one(List.of(ComparisonOperator.NULL, ComparisonOperator.NOT_NULL)))
                .build();
        return random.nextBoolean()
                ? QueryRequest.builder()
                        .tableName(table)
                        .keyConditions(Map.of("pk", equal))
                        .queryFilter(Map.of("a", present))
                        .attributesToGet("pk", "b", SCORE)
                        .build()
                : ScanRequest.builder()
                        .tableName(table)
                        .scanFilter(Map.of("pk", equal, "a", present))
                        .conditionalOperator(any.one(List.of(ConditionalOperator.AND, ConditionalOperator.OR)))
                        .build();
    }

    private TransactGetItem read(Map<String, AttributeValue> key) {
        RandomExpressions its = new RandomExpressions(random);
        return TransactGetItem.builder()
                .get(get -> get.tableName(table)
                        .key(key)
                        .projectionExpression(perhaps(its::projection))
                        .expressionAttributeNames(its.names()))
                .build();
    }

    /** A request that may change items. */
    DynamoDbRequest write() {
        RandomExpressions its = new RandomExpressions(random);
        return switch (random.nextInt(8)) {
            case 0, 1 ->
                PutItemRequest.builder()
                        .tableName(table)
                        .item(item(key()))
                        .conditionExpression(perhaps(its::condition))
                        .expressionAttributeNames(its.names())
                        .expressionAttributeValues(its.values())
                        .returnValues(option(REPLACED))
                        .returnConsumedCapacity(option(CAPACITIES))
                        .returnItemCollectionMetrics(option(METRICS))
                        .build();
            case 2 ->
                DeleteItemRequest.builder()
                        .tableName(table)
                        .key(key())
                        .conditionExpression(perhaps(its::condition))
                        .expressionAttributeNames(its.names())
                        .expressionAttributeValues(its.values())
                        .returnValues(option(REPLACED))
                        .returnConsumedCapacity(option(CAPACITIES))
                        .returnItemCollectionMetrics(option(METRICS))
                        .build();
            case 3, 4, 5 ->
                UpdateItemRequest.builder()
                        .tableName(table)
                        .key(key())
                        .updateExpression(its.update())
                        .conditionExpression(random.nextInt(4) == 0 ? its.condition() : null)
                        .expressionAttributeNames(its.names())
                        .expressionAttributeValues(its.values())
                        .returnValues(option(UPDATED))
                        .returnConsumedCapacity(option(CAPACITIES))
                        .returnItemCollectionMetrics(option(METRICS))
                        .build();
            case 6 ->
                BatchWriteItemRequest.builder()
                        .requestItems(
                                Map.of(table, keys().stream().map(this::batched).toList()))
                        .returnConsumedCapacity(option(CAPACITIES))
                        .returnItemCollectionMetrics(option(METRICS))
                        .build();
            default ->
                TransactWriteItemsRequest.builder()
                        .transactItems(keys().stream().map(this::action).toList())
                        .returnConsumedCapacity(option(CAPACITIES))
                        .returnItemCollectionMetrics(option(METRICS))
                        .build();
        };
    }

    private WriteRequest batched(Map<String, AttributeValue> key) {
        return random.nextBoolean()
                ? WriteRequest.builder().putRequest(put -> put.item(item(key))).build()
                : WriteRequest.builder()
                        .deleteRequest(delete -> delete.key(key))
                        .build();
    }

    /** Returns a transaction action. Most conditions hold, because otherwise hardly any transaction would succeed. */
    private TransactWriteItem action(Map<String, AttributeValue> key) {
        RandomExpressions its = new RandomExpressions(random);
        ReturnValuesOnConditionCheckFailure failed = option(FAILED);
        TransactWriteItem.Builder action = TransactWriteItem.builder();
        String condition = random.nextInt(4) == 0 ? its.condition() : null;
        return switch (random.nextInt(condition == null ? 3 : 4)) {
            case 0 ->
                action.put(put -> put.tableName(table)
                                .item(item(key))
                                .conditionExpression(condition)
                                .expressionAttributeNames(its.names())
                                .expressionAttributeValues(its.values())
                                .returnValuesOnConditionCheckFailure(failed))
                        .build();
            case 1 ->
                action.delete(delete -> delete.tableName(table)
                                .key(key)
                                .conditionExpression(condition)
                                .expressionAttributeNames(its.names())
                                .expressionAttributeValues(its.values())
                                .returnValuesOnConditionCheckFailure(failed))
                        .build();
            case 2 ->
                action.update(update -> update.tableName(table)
                                .key(key)
                                .updateExpression(its.update())
                                .conditionExpression(condition)
                                .expressionAttributeNames(its.names())
                                .expressionAttributeValues(its.values())
                                .returnValuesOnConditionCheckFailure(failed))
                        .build();
            default ->
                action.conditionCheck(check -> check.tableName(table)
                                .key(key)
                                .conditionExpression(condition)
                                .expressionAttributeNames(its.names())
                                .expressionAttributeValues(its.values())
                                .returnValuesOnConditionCheckFailure(failed))
                        .build();
        };
    }
}
