package dev.tepui.storage.feature.stream;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.stream.ShardIterator;
import dev.tepui.storage.api.stream.StreamArn;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.SequenceNumber;
import dev.tepui.storage.wire.shape.Structure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** GetShardIterator: returns the position at which to start reading a shard. */
public final class GetShardIterator implements Operation {
    private static final String AT = "AT_SEQUENCE_NUMBER";
    private static final String AFTER = "AFTER_SEQUENCE_NUMBER";
    private static final String LATEST = "LATEST";
    private static final String TRIM_HORIZON = "TRIM_HORIZON";
    private static final String AT_TIMESTAMP = "AT_TIMESTAMP";

    private final StreamLookup streams;
    private final PoolTime poolTime;

    GetShardIterator(StreamLookup streams, PoolTime poolTime) {
        this.streams = streams;
        this.poolTime = poolTime;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Structure request = call.request();
        String type = request.string("ShardIteratorType");
        String number = request.string("SequenceNumber");
        checkPresence(type, number);
        Long millis = timestamp(type, (Double) request.get("Timestamp"));
        String shardId = request.string("ShardId");
        return streams.find(call, StreamArn.of(call.scope(), request.string("StreamArn")))
                .thenCompose(found -> {
                    if (found == null) {
                        throw ApiError.resourceNotFound("Stream does not exist");
                    }
                    return shard(found, shardId)
                            .thenCompose(shard -> streams.kept(found, shard.group())
                                    .thenCompose(kept -> {
                                        if (kept == null) {
                                            throw shardNotFound();
                                        }
                                        CompletionStage<StreamShard> known = type.equals(LATEST) || millis != null
                                                ? streams.withEnd(found, shard, kept)
                                                : CompletableFuture.completedFuture(shard);
                                        return known.thenCompose(now -> millis == null
                                                ? CompletableFuture.completedFuture(
                                                        iterator(found, now, start(type, number, now, kept)))
                                                : search(call, found, now, kept, millis));
                                    }))
                            .thenApply(GetShardIterator::respond);
                });
    }

    /** Searches the records that the shard has now. */
    private CompletionStage<ShardIterator> search(
            Call call, StreamLookup.Found found, StreamShard shard, StreamLookup.CaptureState kept, long millis) {
        Position oldest = start(TRIM_HORIZON, null, shard, kept);
        ShardIterator.Target target = new ShardIterator.Target(millis, start(LATEST, null, shard, kept));
        return new TimestampSearch(call.reads(streams.groups()))
                .begin(iterator(found, shard, oldest).searching(oldest, target));
    }

    private ShardIterator iterator(StreamLookup.Found found, StreamShard shard, Position after) {
        return new ShardIterator(found.arn(), found.table().number(), shard.group(), after, poolTime.timestampMillis());
    }

    private static ResponseBody respond(ShardIterator iterator) {
        return out -> out.beginObject().member("ShardIterator", iterator.text()).endObject();
    }

    /** The shard with this ID, which may have just been created. */
    private CompletionStage<StreamShard> shard(StreamLookup.Found found, String shardId) {
        StreamShard known = streams.shard(found, shardId);
        return known != null
                ? CompletableFuture.completedFuture(known)
                : streams.tables().latest().thenApply(latest -> {
                    StreamShard shard = streams.shard(found, shardId);
                    if (shard == null) {
                        throw shardNotFound();
                    }
                    return shard;
                });
    }

    private static void checkPresence(String type, String sequenceNumber) {
        boolean wanted = type.equals(AT) || type.equals(AFTER);
        if (wanted && sequenceNumber == null) {
            throw ApiError.invalidParameter("Invalid SequenceNumber");
        }
        if (!wanted && sequenceNumber != null) {
            throw ApiError.invalidParameter("SequenceNumber should not be passed for this iterator type");
        }
    }

    /** The requested time in epoch milliseconds; null for the other iterator types. */
    private Long timestamp(String type, Double seconds) {
        if (!type.equals(AT_TIMESTAMP)) {
            if (seconds != null) {
                throw ApiError.invalidParameter("Timestamp should not be passed for this iterator type");
            }
            return null;
        }
        if (seconds == null) {
            throw ApiError.invalidParameter("Timestamp is required for the iterator type AT_TIMESTAMP");
        }
        long millis = Math.round(seconds * 1_000);
        if (millis > poolTime.timestampMillis()) {
            throw ApiError.invalidParameter("Timestamp must not be in the future");
        }
        return millis;
    }

    private static ApiError shardNotFound() {
        return ApiError.resourceNotFound("Requested resource not found: Shard does not exist");
    }

    /** The position after which reading begins. */
    private static Position start(
            String type, String sequenceNumber, StreamShard shard, StreamLookup.CaptureState kept) {
        Capture capture = kept.capture();
        Position trimmed = kept.captures().trimmed();
        Position begin = later(capture.from(), shard.from());
        Position last = shard.to() == null ? capture.to() : shard.to();
        Position end = shard.to() == null ? capture.to() : StreamShard.justBefore(last);
        Position oldest = later(begin, trimmed);
        return switch (type) {
            case TRIM_HORIZON -> earlier(end, oldest);
            case LATEST -> earlier(end, later(oldest, Position.endOf(kept.appliedIndex())));
            default -> {
                Position number = SequenceNumber.parse(sequenceNumber);
                Position after = type.equals(AT) ? SequenceNumber.before(number) : number;
                if (begin.isAfter(number) || last != null && number.isAfter(last)) {
                    throw ApiError.validation("Invalid SequenceNumber for the shard");
                }
                // DynamoDB closes a shard long before its first record expires, so clients rely on its advertised
                // start.
                // That number is no record's, so it cannot be a checkpoint whose record a client would miss.
                boolean isAtStart = type.equals(AT) && number.equals(begin);
                if (trimmed.isAfter(after) && !isAtStart) {
                    throw ApiError.trimmedDataAccess(
                            "The operation attempted to read past the oldest stream record " + "in a shard.");
                }
                yield earlier(end, later(after, oldest));
            }
        };
    }

    private static Position later(Position a, Position b) {
        return a.isAfter(b) ? a : b;
    }

    private static Position earlier(Position endOrNull, Position other) {
        return endOrNull == null || endOrNull.isAfter(other) ? other : endOrNull;
    }
}
