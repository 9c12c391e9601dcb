package dev.tepui.storage.feature.stream;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.stream.StreamArn;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.table.TableStream;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.json.SequenceNumber;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import dev.tepui.storage.wire.shape.Structure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** DescribeStream: describes a stream and lists its shards, page by page. */
final class DescribeStream implements Operation {
    /** Source: the API reference. */
    private static final int PAGE_MAX = 100;

    /** A shard, and its group's capture for the stream. */
    private record KeptShard(StreamShard shard, Capture capture) {
        String id() {
            return shard.id();
        }

        Position from() {
            return later(capture.from(), shard.from());
        }

        /** Null while the shard is open. */
        Position to() {
            Position end = shard.to() == null ? capture.to() : shard.to();
            return end == null ? null : later(from(), end);
        }

        private static Position later(Position a, Position b) {
            return a.isAfter(b) ? a : b;
        }
    }

    private final StreamLookup streams;

    DescribeStream(StreamLookup streams) {
        this.streams = streams;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Structure request = call.request();
        String arn = request.string("StreamArn");
        String after = request.string("ExclusiveStartShardId");
        Long limit = request.number("Limit");
        if (limit != null && limit > PAGE_MAX) {
            throw ApiError.invalidParameter("Limit cannot be greater than the maximum: " + PAGE_MAX);
        }
        int most = limit == null ? PAGE_MAX : limit.intValue();
        // The only filter type selects the children of a shard.
        Structure filter = request.structure("ShardFilter");
        if (filter != null && !filter.has("ShardId")) {
            throw ApiError.invalidParameter("ShardFilter must specify a ShardId");
        }
        return streams.findLatest(call, StreamArn.of(call.scope(), arn)).thenCompose(found -> {
            if (found == null) {
                throw ApiError.resourceNotFound("Requested resource not found: Stream: " + arn + " not found");
            }
            List<StreamShard> shards = streams.shards(found).stream()
                    .filter(shard -> filter == null || filter.string("ShardId").equals(shard.parentId()))
                    .filter(shard -> after == null || shard.id().compareTo(after) > 0)
                    .toList();
            return awaitKept(found, shards).thenApply(rest -> {
                List<KeptShard> page = rest.subList(0, Math.min(most, rest.size()));
                return out -> write(out, found, page, page.size() < rest.size());
            });
        });
    }

    /** A client may describe a stream as soon as its table names it, and expects to find its open shards. */
    private CompletionStage<List<KeptShard>> awaitKept(StreamLookup.Found found, List<StreamShard> shards) {
        return kept(found, shards)
                .thenCompose(known -> known.size() < shards.size() && found.isEnabling()
                        ? streams.awaitEnabled(found).thenCompose(enabled -> kept(found, shards))
                        : CompletableFuture.completedFuture(known));
    }

    /** The shards whose groups have a capture for the stream. */
    private CompletionStage<List<KeptShard>> kept(StreamLookup.Found found, List<StreamShard> shards) {
        Map<Integer, CompletionStage<StreamLookup.CaptureState>> groups = new HashMap<>();
        CompletionStage<List<KeptShard>> all = CompletableFuture.completedFuture(new ArrayList<>());
        for (StreamShard shard : shards) {
            all = all.thenCombine(
                    groups.computeIfAbsent(shard.group(), group -> streams.kept(found, group)), (known, kept) -> {
                        if (kept != null) {
                            known.add(new KeptShard(shard, kept.capture()));
                        }
                        return known;
                    });
        }
        return all;
    }

    private void write(JsonOutput out, StreamLookup.Found found, List<KeptShard> shards, boolean more) {
        TableStream stream = found.stream();
        out.beginObject().name("StreamDescription").beginObject();
        out.member("StreamArn", found.arn().in(streams.region()))
                .member("StreamLabel", stream.label())
                .member("StreamStatus", stream.status().name())
                .member("StreamViewType", stream.viewType().name())
                .name("CreationRequestDateTime")
                .epochSeconds(stream.createdAtMillis());
        out.member("TableName", found.table().localName());
        TableDefinitionJson.writeKeySchema(out, found.table().definition());
        out.name("Shards").beginArray();
        for (KeptShard shard : shards) {
            out.beginObject()
                    .member("ShardId", shard.id())
                    .member("ParentShardId", shard.shard().parentId())
                    .name("SequenceNumberRange")
                    .beginObject();
            out.member("StartingSequenceNumber", SequenceNumber.of(shard.from()));
            if (shard.to() != null) {
                out.member("EndingSequenceNumber", SequenceNumber.of(shard.to()));
            }
            out.endObject().endObject();
        }
        out.endArray();
        if (more) {
            out.member("LastEvaluatedShardId", shards.getLast().id());
        }
        out.endObject().endObject();
    }
}
