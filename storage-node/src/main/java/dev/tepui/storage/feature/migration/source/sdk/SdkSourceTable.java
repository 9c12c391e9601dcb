package dev.tepui.storage.feature.migration.source.sdk;

import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.SourceException.Kind;
import dev.tepui.storage.feature.migration.source.SourceSettings;
import dev.tepui.storage.feature.migration.source.SourceTable;
import dev.tepui.storage.feature.migration.source.StreamFollower;
import dev.tepui.storage.feature.migration.source.stream.StreamFollowers;
import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.task.Batches;
import dev.tepui.storage.task.ExponentialBackoff;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BatchGetItemResponse;
import software.amazon.awssdk.services.dynamodb.model.ConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.KeysAndAttributes;
import software.amazon.awssdk.services.dynamodb.model.ReturnConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.ScanResponse;
import software.amazon.awssdk.services.dynamodb.model.StreamViewType;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/** A source table at a DynamoDB-compatible endpoint. */
public final class SdkSourceTable implements SourceTable {
    /** Source: the API reference. */
    private static final int GET_KEYS_MAX = 100;

    /** Source: the API reference. */
    private static final int WRITES_MAX = 25;

    private static final int ATTEMPTS_WITHOUT_PROGRESS = 5;
    private static final ExponentialBackoff BACKOFF = new ExponentialBackoff(25, 1_000);

    private final String name;
    private final SourceConnection connection;
    private final StreamFollowers followers;

    private SdkSourceTable(SourceSettings settings, ExternalCredentials secrets, LongSupplier clockMillis) {
        name = settings.tableName();
        connection = new SourceConnection(settings, secrets);
        followers = new StreamFollowers(
                new SdkStreamApi(connection, clockMillis),
                clockMillis,
                SdkSourceTable::pause,
                () -> Executors.newThreadPerTaskExecutor(
                        Thread.ofVirtual().name("migration-stream").factory()));
    }

    /** Opens a table without sending a request. {@code clockMillis} is the clock of its followers. */
    public static SourceTable open(SourceSettings settings, ExternalCredentials secrets, LongSupplier clockMillis) {
        return new SdkSourceTable(settings, secrets, clockMillis);
    }

    @Override
    public Description describe() {
        TableDescription table = describeTable();
        List<KeyAttribute> keys = table.keySchema().stream()
                .sorted(Comparator.comparing(key -> key.keyType() != KeyType.HASH))
                .map(key -> new KeyAttribute(key.attributeName(), type(table, key.attributeName())))
                .toList();
        return new Description(
                table.tableArn(),
                table.tableId(),
                keys,
                Objects.requireNonNullElse(table.itemCount(), 0L),
                Objects.requireNonNullElse(table.tableSizeBytes(), 0L),
                streamArn(table));
    }

    private TableDescription describeTable() {
        return connection.table(
                "DescribeTable",
                client -> SourceErrors.required(
                        client.describeTable(request -> request.tableName(name)).table()));
    }

    private static String type(TableDescription table, String attribute) {
        return table.attributeDefinitions().stream()
                .filter(definition -> definition.attributeName().equals(attribute))
                .map(AttributeDefinition::attributeTypeAsString)
                .findFirst()
                .orElse("");
    }

    /** A table keeps the ARN of its last stream after that has been disabled. */
    private static String streamArn(TableDescription table) {
        boolean isEnabled = table.streamSpecification() != null
                && Boolean.TRUE.equals(table.streamSpecification().streamEnabled());
        return isEnabled ? table.latestStreamArn() : null;
    }

    @Override
    public Page scan(int segment, int totalSegments, Item afterKey, int limit) {
        ScanResponse page = connection.table(
                "Scan",
                client -> client.scan(request -> request.tableName(name)
                        .consistentRead(true)
                        .segment(segment)
                        .totalSegments(totalSegments)
                        .limit(limit == 0 ? null : limit)
                        .exclusiveStartKey(afterKey == null ? null : SdkValues.toSdk(afterKey.attributes()))
                        .returnConsumedCapacity(ReturnConsumedCapacity.TOTAL)));
        if (!page.hasItems()) {
            throw SourceErrors.malformed("Scan");
        }
        return new Page(
                page.items().stream().map(SdkValues::item).toList(),
                page.lastEvaluatedKey().isEmpty() ? null : SdkValues.item(page.lastEvaluatedKey()),
                units(page.consumedCapacity()));
    }

    private static double units(ConsumedCapacity consumed) {
        return consumed == null || consumed.capacityUnits() == null ? 0 : consumed.capacityUnits();
    }

    @Override
    public Page get(List<Item> keys) {
        List<Item> items = new ArrayList<>();
        List<ConsumedCapacity> consumed = new ArrayList<>();
        List<Map<String, AttributeValue>> requested =
                keys.stream().map(key -> SdkValues.toSdk(key.attributes())).toList();
        inBatches("BatchGetItem", requested, GET_KEYS_MAX, batch -> {
            KeysAndAttributes read =
                    KeysAndAttributes.builder().keys(batch).consistentRead(true).build();
            BatchGetItemResponse response = connection.table(
                    "BatchGetItem",
                    client -> client.batchGetItem(request -> request.requestItems(Map.of(name, read))
                            .returnConsumedCapacity(ReturnConsumedCapacity.TOTAL)));
            if (!response.hasResponses() && response.unprocessedKeys().isEmpty()) {
                throw SourceErrors.malformed("BatchGetItem");
            }
            response.responses().values().forEach(found -> found.forEach(item -> items.add(SdkValues.item(item))));
            consumed.addAll(response.consumedCapacity());
            return response.unprocessedKeys().values().stream()
                    .flatMap(rest -> rest.keys().stream())
                    .toList();
        });
        return new Page(
                items,
                null,
                consumed.stream().mapToDouble(SdkSourceTable::units).sum());
    }

    @Override
    public void write(List<Item> puts, List<Item> deletedKeys, Runnable beforeRequest) {
        List<WriteRequest> writes = new ArrayList<>();
        for (Item item : puts) {
            writes.add(WriteRequest.builder()
                    .putRequest(put -> put.item(SdkValues.toSdk(item.attributes())))
                    .build());
        }
        for (Item key : deletedKeys) {
            writes.add(WriteRequest.builder()
                    .deleteRequest(delete -> delete.key(SdkValues.toSdk(key.attributes())))
                    .build());
        }
        inBatches("BatchWriteItem", writes, WRITES_MAX, batch -> {
            beforeRequest.run();
            return connection
                    .table(
                            "BatchWriteItem",
                            client -> client.batchWriteItem(request -> request.requestItems(Map.of(name, batch))))
                    .unprocessedItems()
                    .values()
                    .stream()
                    .flatMap(List::stream)
                    .toList();
        });
    }

    /** Sends all requests. {@code send} returns those that the source has left unprocessed. */
    private static <T> void inBatches(String operation, List<T> all, int batchSize, UnaryOperator<List<T>> send) {
        for (List<T> batch : Batches.of(all, batchSize)) {
            int stalled = 0;
            for (List<T> rest = send.apply(batch); !rest.isEmpty(); rest = send.apply(batch)) {
                stalled = rest.size() < batch.size() ? 0 : stalled + 1;
                if (stalled == ATTEMPTS_WITHOUT_PROGRESS) {
                    throw new SourceException(
                            Kind.THROTTLED,
                            "The source leaves the items of " + operation + " unprocessed. Raise its capacity.");
                }
                pause(BACKOFF.millis(stalled));
                batch = rest;
            }
        }
    }

    private static void pause(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        }
    }

    @Override
    public StreamFollower followFromNow() {
        return followers.fromNow(usableStream());
    }

    @Override
    public StreamFollower followFrom(long exportMillis) {
        return followers.fromExport(usableStream(), exportMillis);
    }

    private String usableStream() {
        TableDescription table = describeTable();
        String arn = streamArn(table);
        if (arn == null) {
            throw new SourceException(
                    Kind.STREAM_DISABLED,
                    "The source table has no stream. Enable one with the view type NEW_IMAGE or NEW_AND_OLD_IMAGES.");
        }
        StreamViewType view = table.streamSpecification().streamViewType();
        if (view != StreamViewType.NEW_IMAGE && view != StreamViewType.NEW_AND_OLD_IMAGES) {
            throw new SourceException(
                    Kind.STREAM_VIEW_TYPE_UNSUPPORTED,
                    "The source's stream has no new images. Replace it with one of the view type NEW_IMAGE or"
                            + " NEW_AND_OLD_IMAGES.");
        }
        return arn;
    }

    @Override
    public StreamFollower resume(Bytes checkpoint) {
        return followers.resume(checkpoint);
    }

    @Override
    public void close() {
        connection.close();
    }
}
