package dev.tepui.storage.stored;

import dev.tepui.storage.model.catalogue.AttributeList;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/** The requests that populate and query the stored test data. JSON literals use ' instead of ". */
final class StoredContent {
    /** An operation and its request. */
    record Call(String operation, JsonObject request) {
        JsonObject toJson() {
            return new JsonObject().put("operation", operation).put("request", request);
        }
    }

    private static final String ORDERS_ARN = "arn:aws:dynamodb:us-east-1:000000000000:table/orders";

    private static final String POLICY = """
            {"Version": "2012-10-17", "Statement": {"Effect": "Allow", "Action": "dynamodb:GetItem", "Resource": "*",
             "Principal": {"AWS": "arn:aws:iam::000000000000:role/shop.orders"}}}""";

    private static final String SCALED = """
            'ServiceNamespace': 'dynamodb', 'ResourceId': 'table/sessions',
            'ScalableDimension': 'dynamodb:table:WriteCapacityUnits'""";

    /** Quotas that these tests never reach. */
    static final JsonObject QUOTAS =
            json("{'tableReads': 0, 'tableWrites': 1000000, 'poolReads': 2000000, 'poolWrites': 3000000}");

    /** An attribute list whose number a DAX client has cached. */
    static final AttributeList ATTRIBUTES = new AttributeList(List.of("state", "total", "é漢😀"));

    private StoredContent() {}

    static JsonObject json(String text) {
        return new JsonObject(text.replace('\'', '"'));
    }

    static Call call(String operation, String request) {
        return new Call(operation, json(request));
    }

    /** The tables to create; each is active before the next is created. */
    static List<Call> tables() {
        return List.of(
                call("CreateTable", """
                        {'TableName': 'orders', 'BillingMode': 'PAY_PER_REQUEST', 'AttributeDefinitions': [
                          {'AttributeName': 'customer', 'AttributeType': 'S'},
                          {'AttributeName': 'placedAt', 'AttributeType': 'N'},
                          {'AttributeName': 'total', 'AttributeType': 'N'},
                          {'AttributeName': 'state', 'AttributeType': 'S'}],
                         'KeySchema': [{'AttributeName': 'customer', 'KeyType': 'HASH'},
                          {'AttributeName': 'placedAt', 'KeyType': 'RANGE'}],
                         'LocalSecondaryIndexes': [{'IndexName': 'byTotal', 'KeySchema': [
                           {'AttributeName': 'customer', 'KeyType': 'HASH'},
                           {'AttributeName': 'total', 'KeyType': 'RANGE'}],
                          'Projection': {'ProjectionType': 'INCLUDE', 'NonKeyAttributes': ['state']}}],
                         'GlobalSecondaryIndexes': [{'IndexName': 'byState', 'KeySchema': [
                           {'AttributeName': 'state', 'KeyType': 'HASH'},
                           {'AttributeName': 'total', 'KeyType': 'RANGE'}],
                          'Projection': {'ProjectionType': 'ALL'}}],
                         'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'KEYS_ONLY'},
                         'Tags': [{'Key': 'team', 'Value': 'shop'}, {'Key': 'cost', 'Value': '42'}],
                         'DeletionProtectionEnabled': true}"""),
                call("CreateTable", """
                        {'TableName': 'sessions', 'BillingMode': 'PROVISIONED',
                         'ProvisionedThroughput': {'ReadCapacityUnits': 7, 'WriteCapacityUnits': 5},
                         'AttributeDefinitions': [{'AttributeName': 'id', 'AttributeType': 'S'}],
                         'KeySchema': [{'AttributeName': 'id', 'KeyType': 'HASH'}],
                         'TableClass': 'STANDARD_INFREQUENT_ACCESS'}"""),
                plain("accounts", "S"),
                plain("things", "B"),
                plain("gone", "S"),
                StoredVectors.table());
    }

    private static Call plain(String name, String keyType) {
        return call("CreateTable", """
                {'TableName': '%s', 'BillingMode': 'PAY_PER_REQUEST',
                 'AttributeDefinitions': [{'AttributeName': 'id', 'AttributeType': '%s'}],
                 'KeySchema': [{'AttributeName': 'id', 'KeyType': 'HASH'}]}""".formatted(name, keyType));
    }

    /** The body of {@code PUT /v1/tables/feed}: a table with a sink whose receiver is not listening yet. */
    static JsonObject feed(String receiver) {
        return json("""
                {'resource': '7f1f0c3e-2f60-4a86-8f0e-3d1d5e6b7c21',
                 'definition': {'TableName': 'feed', 'BillingMode': 'PAY_PER_REQUEST',
                  'AttributeDefinitions': [{'AttributeName': 'id', 'AttributeType': 'S'}],
                  'KeySchema': [{'AttributeName': 'id', 'KeyType': 'HASH'}]},
                 'streamSinks': [{'name': 'audit', 'url': 'http://%s/changes', 'batchSize': 10}]}""".formatted(receiver));
    }

    /** The body of {@code PUT /v1/tables/moving}: a table whose migration and sinks wait for their Secret. */
    static JsonObject moving(String receiver) {
        return json("""
                {'resource': '5b9e2c71-4d3a-4f08-b6c2-9a1e7d5f3c40',
                 'definition': {'TableName': 'moving', 'BillingMode': 'PAY_PER_REQUEST',
                  'AttributeDefinitions': [{'AttributeName': 'id', 'AttributeType': 'S'}],
                  'KeySchema': [{'AttributeName': 'id', 'KeyType': 'HASH'}]},
                 'streamSinks': [
                  {'name': 'handler', 'function': {}, 'credentialsSecretName': 'absent', 'parallelizationFactor': 2,
                   'functionResponseTypes': ['ReportBatchItemFailures'], 'maximumBatchingWindowInSeconds': 1},
                  {'name': 'topic', 'kafka': {'bootstrapServers': ['%1$s'], 'topic': 't', 'format': 'Debezium'},
                   'credentialsSecretName': 'absent', 'initialSnapshot': true}],
                 'migration': {'source': {'tableName': 'source', 'region': 'eu-west-1', 'endpoint': 'http://%1$s',
                   'credentialsSecretName': 'absent'}, 'copy': {'maxReadCapacityUnits': 1000, 'segments': 8},
                  'verification': 'first', 'reverseReplication': true}}""".formatted(receiver));
    }

    /** The body of {@code PUT /v1/tables/shared}: a table that is to be replicated to another region. */
    static JsonObject shared() {
        return json("""
                {'resource': '0d2a4f6e-8b1c-4c3d-9e5f-7a6b5c4d3e2f',
                 'definition': {'TableName': 'shared', 'BillingMode': 'PAY_PER_REQUEST',
                  'AttributeDefinitions': [{'AttributeName': 'id', 'AttributeType': 'S'}],
                  'KeySchema': [{'AttributeName': 'id', 'KeyType': 'HASH'}],
                  'Replicas': [{'RegionName': 'eu-west-1'}]}}""");
    }

    /** The first writes, in order. */
    static List<Call> firstWrites() {
        return List.of(
                order("ann", 1, 10, "open"),
                order("ann", 2, 20, "open"),
                order("bob", 1, 5, "paid"),
                call("UpdateItem", """
                        {'TableName': 'orders', 'Key': {'customer': {'S': 'ann'}, 'placedAt': {'N': '1'}},
                         'UpdateExpression': 'SET #s = :paid', 'ConditionExpression': '#s = :open',
                         'ExpressionAttributeNames': {'#s': 'state'},
                         'ExpressionAttributeValues': {':paid': {'S': 'paid'}, ':open': {'S': 'open'}}}"""),
                call("PutItem", "{'TableName': 'gone', 'Item': {'id': {'S': 'a'}}}"),
                call("DeleteTable", "{'TableName': 'gone'}"),
                call("UpdateTimeToLive", """
                        {'TableName': 'sessions',
                         'TimeToLiveSpecification': {'AttributeName': 'expires', 'Enabled': true}}"""),
                session("for-a-century", 4_102_444_800L),
                scaling("RegisterScalableTarget", "'MinCapacity': 5, 'MaxCapacity': 50"),
                scaling("PutScalingPolicy", """
                        'PolicyName': 'follow', 'PolicyType': 'TargetTrackingScaling',
                        'TargetTrackingScalingPolicyConfiguration': {'TargetValue': 70.0,
                         'PredefinedMetricSpecification': {
                          'PredefinedMetricType': 'DynamoDBWriteCapacityUtilization'}}"""),
                scaling("PutScheduledAction", """
                        'ScheduledActionName': 'late', 'Schedule': 'at(2199-01-01T00:00:00)',
                        'ScalableTargetAction': {'MinCapacity': 9}"""),
                call("PutItem", """
                        {'TableName': 'things', 'Item': {'id': {'B': 'AP8B'}, 's': {'S': 'é漢😀'},
                         'n': {'N': '-1.234567890123456789012345678901234567E-20'}, 'b': {'B': 'AAECAw=='},
                         'ss': {'SS': ['x', 'y']}, 'ns': {'NS': ['1', '2.5']}, 'bs': {'BS': ['AA==', 'AQ==']},
                         'm': {'M': {'l': {'L': [{'NULL': true}, {'BOOL': false}, {'S': ''}]}}},
                         't': {'BOOL': true}}}"""),
                call("PutItem", "{'TableName': 'accounts', 'Item': {'id': {'S': 'a'}, 'n': {'N': '100'}}}"),
                call("PutItem", "{'TableName': 'accounts', 'Item': {'id': {'S': 'b'}, 'n': {'N': '100'}}}"),
                transfer("a", "b", 30, "'ClientRequestToken': 'the-first', "),
                call("PutItem", "{'TableName': 'feed', 'Item': {'id': {'S': 'one'}, 'n': {'N': '1'}}}"));
    }

    private static Call scaling(String operation, String fields) {
        return call("AnyScaleFrontendService." + operation, "{" + SCALED + ", " + fields + "}");
    }

    private static Call order(String customer, int placedAt, int total, String state) {
        String item = """
                {'TableName': 'orders', 'Item': {'customer': {'S': '%s'}, 'placedAt': {'N': '%d'},
                 'total': {'N': '%d'}, 'state': {'S': '%s'}, 'day': {'S': 'day %d'}}}""";
        return call("PutItem", item.formatted(customer, placedAt, total, state, placedAt));
    }

    static Call session(String id, long expires) {
        return call(
                "PutItem",
                "{'TableName': 'sessions', 'Item': {'id': {'S': '%s'}, 'expires': {'N': '%d'}}}"
                        .formatted(id, expires));
    }

    private static Call transfer(String from, String to, int amount, String token) {
        String update = """
                {'Update': {'TableName': 'accounts', 'Key': {'id': {'S': '%s'}}, 'UpdateExpression': 'ADD n :n',
                 'ConditionExpression': 'attribute_exists(id)', 'ExpressionAttributeValues': {':n': {'N': '%d'}}}}""";
        return call(
                "TransactWriteItems",
                "{" + token + "'TransactItems': [" + update.formatted(from, -amount) + ", "
                        + update.formatted(to, amount) + "]}");
    }

    /** Loads one item from the object store. */
    static final Call BULK_PUT = call("StartBulkPutItems", """
            {'TableName': 'things', 'ClientToken': 'stored', 'MaxWriteRequestUnits': 2000,
             'InputS3Configuration': {'S3Bucket': 'files', 'S3KeyPrefix': 'in-', 'InputFormat': 'DYNAMODB_JSON'},
             'OutputS3Configuration': {'S3Bucket': 'files', 'S3KeyPrefix': 'out', 'OutputType': ['ERROR']}}""");

    /** Changes to the orders table; each starts after the previous one has completed. */
    static List<Call> tableChanges() {
        return List.of(
                call("UpdateContributorInsights", "{'TableName': 'orders', 'ContributorInsightsAction': 'ENABLE'}"),
                call("UpdateTable", "{'TableName': 'orders', 'StreamSpecification': {'StreamEnabled': false}}"),
                call("UpdateTable", """
                        {'TableName': 'orders', 'StreamSpecification': {'StreamEnabled': true,
                         'StreamViewType': 'NEW_AND_OLD_IMAGES'}}"""),
                call("UpdateTable", """
                        {'TableName': 'orders', 'AttributeDefinitions': [
                          {'AttributeName': 'day', 'AttributeType': 'S'}],
                         'GlobalSecondaryIndexUpdates': [{'Create': {'IndexName': 'byDay', 'KeySchema': [
                           {'AttributeName': 'day', 'KeyType': 'HASH'}],
                          'Projection': {'ProjectionType': 'KEYS_ONLY'}}}]}"""));
    }

    /** The writes that follow the table changes. */
    static List<Call> secondWrites() {
        return List.of(
                StoredVectors.book("waves", "sea", 1999, "1, 0.1, 16777217"),
                StoredVectors.book("shells", "sea", 2005, "0.5, -1e-30, 0"),
                StoredVectors.book("peaks", "land", 2005, "-1, 0, 0.25"),
                order("ann", 3, 15, "open"),
                order("bob", 1, 6, "open"),
                new Call(
                        "PutResourcePolicy",
                        new JsonObject().put("ResourceArn", ORDERS_ARN).put("Policy", POLICY)),
                call(
                        "DeleteItem",
                        "{'TableName': 'orders', 'Key': {'customer': {'S': 'ann'}, 'placedAt': {'N': '2'}}}"));
    }

    /** Writes that are only in the log, not flushed, when the node is killed. */
    static List<Call> lastWrites(long soonSeconds) {
        return List.of(
                order("cyd", 7, 70, "open"),
                StoredVectors.book("tides", "sea", 2020, "0.9, 0.1, 0"),
                order("bob", 1, 6, "paid"),
                session("for-seconds", soonSeconds),
                call("PutItem", "{'TableName': 'feed', 'Item': {'id': {'S': 'two'}, 'n': {'N': '2'}}}"),
                call("UpdateItem", """
                        {'TableName': 'accounts', 'Key': {'id': {'S': 'c'}}, 'UpdateExpression': 'SET n = :n',
                         'ExpressionAttributeValues': {':n': {'N': '5'}}}"""));
    }

    /** All queries. {@code accounts} are the IDs of the accounts left in pending transactions. */
    static List<Call> questions(List<String> accounts) {
        Stream<Call> left = Stream.concat(Stream.of("a", "b", "c"), accounts.stream())
                .map(id -> call(
                        "GetItem",
                        "{'TableName': 'accounts', 'ConsistentRead': true, 'Key': {'id': {'S': '" + id + "'}}}"));
        Stream<Call> tables = Stream.of("orders", "sessions", "accounts", "things", "feed", "gone", "books")
                .map(table -> call("DescribeTable", "{'TableName': '" + table + "'}"));
        Stream<Call> others = Stream.of(
                call("ListTables", "{}"),
                call("DescribeLimits", "{}"),
                // The migration rejects this write.
                call("PutItem", "{'TableName': 'moving', 'Item': {'id': {'S': 'a'}}}"),
                call("DescribeContributorInsights", "{'TableName': 'orders'}"),
                call("GetItem", "{'TableName': 'things', 'ConsistentRead': true, 'Key': {'id': {'B': 'AP8C'}}}"),
                call("AnyScaleFrontendService.DescribeScalableTargets", "{'ServiceNamespace': 'dynamodb'}"),
                call("AnyScaleFrontendService.DescribeScalingPolicies", "{'ServiceNamespace': 'dynamodb'}"),
                call("AnyScaleFrontendService.DescribeScheduledActions", "{'ServiceNamespace': 'dynamodb'}"),
                call("DescribeTimeToLive", "{'TableName': 'sessions'}"),
                call("GetResourcePolicy", "{'ResourceArn': '" + ORDERS_ARN + "'}"),
                call("ListTagsOfResource", "{'ResourceArn': '" + ORDERS_ARN + "'}"),
                call("GetItem", "{'TableName': 'things', 'ConsistentRead': true, 'Key': {'id': {'B': 'AP8B'}}}"),
                call("Scan", "{'TableName': 'sessions', 'ConsistentRead': true}"),
                call("Scan", "{'TableName': 'orders', 'ConsistentRead': true}"),
                call("Scan", "{'TableName': 'shared', 'ConsistentRead': true}"),
                query("", "customer", "ann"),
                query("'IndexName': 'byTotal', ", "customer", "ann"),
                query("'IndexName': 'byState', ", "#s", "paid"),
                query("'IndexName': 'byDay', ", "#d", "day 1"),
                call(Client.STREAM_RECORDS, "{'TableName': 'orders'}"),
                call(Client.STREAM_RECORDS, "{'TableName': 'shared'}"),
                StoredVectors.searchShelf(),
                StoredVectors.searchAll());
        return Stream.of(left, tables, others).flatMap(calls -> calls).toList();
    }

    static Call query(String index, String attribute, String value) {
        JsonObject request =
                json("{'TableName': 'orders', %s'KeyConditionExpression': '%s = :v'}".formatted(index, attribute));
        request.put("ExpressionAttributeValues", json("{':v': {'S': '%s'}}".formatted(value)));
        if (attribute.startsWith("#")) {
            String name = attribute.equals("#s") ? "state" : "day";
            request.put("ExpressionAttributeNames", new JsonObject().put(attribute, name));
        }
        return new Call("Query", request);
    }

    /** The writes that every later version makes after the queries, including two changes for each stream. */
    static List<Call> laterWrites(List<String> accounts) {
        Stream<Call> unlocked = accounts.stream()
                .map(id -> call(
                        "PutItem", "{'TableName': 'accounts', 'Item': {'id': {'S': '" + id + "'}, 'n': {'N': '1'}}}"));
        Stream<Call> others = Stream.of(
                order("ann", 9, 1, "paid"),
                call(
                        "DeleteItem",
                        "{'TableName': 'orders', 'Key': {'customer': {'S': 'ann'}, 'placedAt': {'N': '1'}}}"),
                session("for-another-century", 4_102_444_801L),
                call("PutItem", "{'TableName': 'shared', 'Item': {'id': {'S': 'from-there'}, 'n': {'N': '1'}}}"),
                call("PutItem", "{'TableName': 'shared', 'Item': {'id': {'S': 'deleted-here'}, 'n': {'N': '1'}}}"),
                StoredVectors.book("dunes", "land", 2021, "0, 0, 1"),
                StoredVectors.book("waves", "land", 1999, "0, 1, 0"),
                call("DeleteItem", "{'TableName': 'books', 'Key': {'title': {'S': 'shells'}}}"),
                transfer("b", "c", 10, ""));
        return Stream.concat(unlocked, others).toList();
    }

    static JsonArray toJson(List<Call> calls) {
        return new JsonArray(calls.stream().map(Call::toJson).toList());
    }
}
