package dev.tepui.storage.feature.stream;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.MeteredReads;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.TableDemand;
import dev.tepui.storage.api.stream.ShardIterator;
import dev.tepui.storage.api.stream.StreamArn;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Captures;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.pool.request.admission.Demand;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.json.StreamRecordJson;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** GetRecords: returns the next records of a shard. */
final class GetRecords implements Operation {
    /** Source: the API reference. */
    private static final int RECORDS_MAX = 1_000;

    /** Source: the API reference. */
    private static final int RESPONSE_MAX_BYTES = 1 << 20;

    private final StreamLookup streams;
    private final PoolTime poolTime;

    GetRecords(StreamLookup streams, PoolTime poolTime) {
        this.streams = streams;
        this.poolTime = poolTime;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Structure request = call.request();
        ShardIterator iterator = ShardIterator.parse(request.string("ShardIterator"), poolTime.timestampMillis());
        Long limit = request.number("Limit");
        if (limit != null && limit > RECORDS_MAX) {
            throw ApiError.invalidParameter("Limit should be less than or equal to " + RECORDS_MAX);
        }
        int most = limit == null ? RECORDS_MAX : limit.intValue();
        StreamArn stream = new StreamArn(
                call.scope().returned(iterator.stream().table()),
                iterator.stream().label());
        return streams.find(call, stream).thenCompose(found -> {
            if (found == null || found.table().number() != iterator.table()) {
                throw streamNotFound();
            }
            TableDemand demand = new TableDemand(
                    Demand.of(Demand.Kind.CHANGES, iterator.table()),
                    found.table().name(),
                    found.arn().tableIn(streams.region()));
            return call.admit(demand, () -> seekAndRead(call.reads(streams.groups()), iterator, found, most));
        });
    }

    private CompletionStage<ResponseBody> seekAndRead(
            MeteredReads reads, ShardIterator iterator, StreamLookup.Found found, int most) {
        // Records are trimmed by age, so a search for a time within the retention period misses none of its own.
        boolean passesTrimmed = iterator.target() != null
                && iterator.target().millis() >= streams.retention().oldestMillis();
        return known(iterator)
                .thenCompose(group -> new TimestampSearch(reads).advance(iterator, passesTrimmed))
                .thenCompose(advanced -> read(reads, advanced, found, most));
    }

    private CompletionStage<ResponseBody> read(
            MeteredReads reads, ShardIterator iterator, StreamLookup.Found found, int most) {
        if (iterator.target() != null) {
            String next = iterator.movedTo(iterator.after(), poolTime.timestampMillis())
                    .text();
            return CompletableFuture.completedFuture(out -> write(out, iterator, found, List.of(), next));
        }
        Read read = new Read.GetChanges(iterator.table(), iterator.after(), most, RESPONSE_MAX_BYTES);
        return reads.read(iterator.group(), read, false).thenApply(reply -> switch (reply) {
            case ReadReply.ChangesAre page -> respond(iterator, found, page);
            default -> throw streamNotFound();
        });
    }

    /** The iterator's group. Refreshes the catalogue if the group is unknown, because it may have just been created. */
    private CompletionStage<Integer> known(ShardIterator iterator) {
        int group = iterator.group();
        CompletionStage<?> informed = group < streams.groups().count()
                ? CompletableFuture.completedFuture(null)
                : streams.tables().latest();
        return informed.thenApply(done -> {
            if (group < 0 || group >= streams.groups().count()) {
                throw ApiError.validation("Invalid ShardIterator");
            }
            return group;
        });
    }

    private static ApiError streamNotFound() {
        return ApiError.resourceNotFound("Stream does not exist");
    }

    private ResponseBody respond(ShardIterator iterator, StreamLookup.Found found, ReadReply.ChangesAre page) {
        Captures captures = page.captures();
        Capture capture = captures.find(found.captureName());
        if (captures.trimmed().isAfter(iterator.after())) {
            throw ApiError.trimmedDataAccess(
                    "The operation attempted to read past the oldest stream record in a " + "shard.");
        }
        if (capture == null) {
            // The replica lags, or has dropped the stream together with all its records.
            return out -> write(out, iterator, found, List.of(), iterator.text());
        }
        End end = end(iterator, found, capture, page);
        // Backfill records exist only for other consumers and are not changes of items.
        List<Change> changes = page.changes().stream()
                .filter(change -> change.cause() != Change.Cause.BACKFILL)
                .filter(change -> !end.isBefore(change.position()))
                .toList();
        boolean over = end.isReachedAt(page.upTo());
        Position next = over ? StreamShard.justBefore(end.at()) : page.upTo();
        String nextText = over && end.isKnown()
                ? null
                : iterator.movedTo(next, poolTime.timestampMillis()).text();
        return out -> write(out, iterator, found, changes, nextText);
    }

    /**
     * The end of the shard that is being read.
     *
     * @param at null if the shard is open
     * @param isKnown whether clients can already find the child shards; otherwise they must poll again shortly
     */
    private record End(Position at, boolean isKnown) {
        boolean isBefore(Position position) {
            return at != null && position.isAfter(at);
        }

        boolean isReachedAt(Position position) {
            return at != null && !at.isAfter(position);
        }
    }

    private End end(ShardIterator iterator, StreamLookup.Found found, Capture capture, ReadReply.ChangesAre page) {
        GroupLayout layout = streams.groups().layout();
        Position end = StreamShard.of(found.stream(), layout).stream()
                .filter(shard -> shard.group() == iterator.group() && shard.continuesAfter(iterator.after()))
                .map(StreamShard::to)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(capture.to());
        boolean isNew = page.splitAt() > 0 && !StreamLookup.knowsSplit(layout, iterator.group(), page.splitAt());
        return isNew && (end == null || end.index() > page.splitAt())
                ? new End(Position.endOf(page.splitAt()), false)
                : new End(end, true);
    }

    private void write(
            JsonOutput out, ShardIterator iterator, StreamLookup.Found found, List<Change> changes, String nextOrNull) {
        StreamRecordJson records =
                new StreamRecordJson(found.table(), found.stream().viewType(), streams.region());
        out.beginObject().name("Records").beginArray();
        changes.forEach(change -> records.write(out, iterator.group(), change));
        out.endArray().member("NextShardIterator", nextOrNull).endObject();
    }
}
