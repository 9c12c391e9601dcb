package dev.tepui.storage.feature.migration.source.sdk;

import dev.tepui.storage.feature.migration.source.SourceChange;
import dev.tepui.storage.feature.migration.source.stream.StreamApi;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import software.amazon.awssdk.services.dynamodb.model.GetRecordsResponse;
import software.amazon.awssdk.services.dynamodb.model.OperationType;
import software.amazon.awssdk.services.dynamodb.model.SequenceNumberRange;
import software.amazon.awssdk.services.dynamodb.model.Shard;
import software.amazon.awssdk.services.dynamodb.model.StreamDescription;
import software.amazon.awssdk.services.dynamodb.model.StreamRecord;

/** Calls DynamoDB Streams with the SDK. {@code clockMillis} dates records that have no time. */
record SdkStreamApi(SourceConnection connection, LongSupplier clockMillis) implements StreamApi {
    @Override
    public ShardPage describe(String streamArn, String afterShardId) {
        StreamDescription stream = connection.stream(
                "DescribeStream",
                client -> SourceErrors.required(client.describeStream(
                                request -> request.streamArn(streamArn).exclusiveStartShardId(afterShardId))
                        .streamDescription()));
        Instant created = stream.creationRequestDateTime();
        return new ShardPage(
                stream.streamStatusAsString(),
                created == null ? 0 : created.toEpochMilli(),
                stream.shards().stream().map(SdkStreamApi::shard).toList(),
                stream.lastEvaluatedShardId());
    }

    private static ListedShard shard(Shard shard) {
        SequenceNumberRange range = shard.sequenceNumberRange();
        return new ListedShard(
                shard.shardId(),
                shard.parentShardId(),
                range == null ? null : range.startingSequenceNumber(),
                range != null && range.endingSequenceNumber() != null);
    }

    @Override
    public String iterator(String streamArn, String shardId, IteratorType type, String sequence) {
        return connection.stream(
                "GetShardIterator",
                client -> SourceErrors.required(client.getShardIterator(request -> request.streamArn(streamArn)
                                .shardId(shardId)
                                .shardIteratorType(type.name())
                                .sequenceNumber(sequence))
                        .shardIterator()));
    }

    @Override
    public RecordPage records(String iterator, int limit) {
        GetRecordsResponse page = connection.stream(
                "GetRecords",
                client -> client.getRecords(
                        request -> request.shardIterator(iterator).limit(limit)));
        List<SourceChange> changes = new ArrayList<>(page.records().size());
        String sequence = null;
        long bytes = 0;
        for (var record : page.records()) {
            StreamRecord data = record.dynamodb();
            boolean isDeletion = record.eventName() == OperationType.REMOVE;
            if (data == null
                    || !data.hasKeys()
                    || data.sequenceNumber() == null
                    || !(isDeletion || data.hasNewImage())) {
                throw SdkValues.invalid("a stream record lacks its keys, sequence number or new image");
            }
            Instant time = data.approximateCreationDateTime();
            changes.add(new SourceChange(
                    SdkValues.item(data.keys()),
                    isDeletion ? null : SdkValues.item(data.newImage()),
                    time == null ? clockMillis.getAsLong() : time.toEpochMilli(),
                    isDeletion
                            && record.userIdentity() != null
                            && "dynamodb.amazonaws.com"
                                    .equals(record.userIdentity().principalId()),
                    data.sequenceNumber()));
            sequence = data.sequenceNumber();
            bytes += Objects.requireNonNullElse(data.sizeBytes(), 0L);
        }
        return new RecordPage(changes, sequence, bytes, page.nextShardIterator());
    }
}
