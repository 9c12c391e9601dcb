package dev.tepui.storage.feature.stream;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.stream.StreamArn;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Captures;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableStream;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Finds streams, their shards, and the groups' captures for them. Thread-safe. */
record StreamLookup(Tables tables, Groups groups, String region, StreamRetention retention) {
    /** The groups open their shards in well under a second, unless one has no leader. */
    private static final long ENABLING_MAX_MILLIS = 3_000;

    /** A stream with its table. */
    record Found(Table table, TableStream stream) {
        StreamArn arn() {
            return new StreamArn(table.name(), stream.label());
        }

        boolean isEnabling() {
            return stream.status() == TableStream.Status.ENABLING;
        }

        String captureName() {
            return ConsumerPropagationStep.captureOf(stream);
        }
    }

    /** A group's capture state for a stream. */
    record CaptureState(Captures captures, Capture capture, long appliedIndex) {}

    /** Finds a stream by its ARN; null if it does not exist. */
    CompletionStage<Found> find(Call call, StreamArn arn) {
        Found known = in(tables.current(), arn);
        CompletionStage<Found> found = known != null
                ? CompletableFuture.completedFuture(known)
                : tables.latest().thenApply(latest -> in(latest, arn));
        return found.thenApply(stream -> {
            if (stream != null) {
                call.table(stream.table().name());
            }
            return stream;
        });
    }

    private static Found in(Catalogue catalogue, StreamArn arn) {
        Table table = catalogue.withStream(arn.table(), arn.label());
        return table == null ? null : new Found(table, table.streams().find(arn.label()));
    }

    /** Like {@link #find}, but with the latest catalogue, which also has the latest group splits. */
    CompletionStage<Found> findLatest(Call call, StreamArn arn) {
        return tables.latest().thenCompose(latest -> find(call, arn));
    }

    /** Completes when all groups capture the stream's changes, or after a few seconds. */
    CompletionStage<?> awaitEnabled(Found found) {
        return tables.latestWhen(
                catalogue -> {
                    Found now = in(catalogue, found.arn());
                    return now == null || !now.isEnabling();
                },
                ENABLING_MAX_MILLIS);
    }

    /** The shards that may still have records, in ID order, according to this node's layout. */
    List<StreamShard> shards(Found found) {
        long oldest = retention.oldestMillis();
        return StreamShard.of(found.stream(), groups.layout()).stream()
                .filter(shard -> shard.to() == null || shard.endedAtMillis() > oldest)
                .toList();
    }

    /** The shard with this ID, or null. */
    StreamShard shard(Found found, String id) {
        return shards(found).stream()
                .filter(shard -> shard.id().equals(id))
                .findFirst()
                .orElse(null);
    }

    /** Reads a group's current capture state for a stream; null if the group has dropped it or does not have it yet. */
    CompletionStage<CaptureState> kept(Found found, int group) {
        return groups.read(group, new Read.GetCaptures(found.table().number()), true)
                .thenApply(reply -> switch (reply) {
                    case ReadReply.CapturesAre(var captures, var appliedIndex) ->
                        kept(captures, found.captureName(), appliedIndex);
                    default -> null;
                });
    }

    /**
     * Returns the shard with its end, even if its group has just split and this node does not know that yet. The
     * group's later writes belong to other shards.
     */
    CompletionStage<StreamShard> withEnd(Found found, StreamShard shard, CaptureState kept) {
        if (shard.to() != null || !kept.capture().isOpen()) {
            return CompletableFuture.completedFuture(shard);
        }
        // The group may also have split before the stream was created.
        Position after = Stream.of(
                        shard.from(), kept.capture().from(), kept.captures().trimmed())
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return groups.read(shard.group(), new Read.GetChanges(found.table().number(), after, 1, 1), true)
                .thenApply(reply -> {
                    long splitAt = reply instanceof ReadReply.ChangesAre page ? page.splitAt() : 0;
                    if (splitAt > 0 && !knowsSplit(groups.layout(), shard.group(), splitAt)) {
                        return shard.endedAt(splitAt);
                    }
                    // This node may have learned of the split in the meantime.
                    return splitAt == 0 ? shard : Objects.requireNonNullElse(shard(found, shard.id()), shard);
                });
    }

    /**
     * Whether a layout contains the split of a group at this log index. The group learns of a split before the layout
     * does.
     */
    static boolean knowsSplit(GroupLayout layout, int group, long splitAt) {
        return layout.splits().stream().anyMatch(split -> split.parent() == group && split.index() == splitAt);
    }

    private static CaptureState kept(Captures captures, String name, long appliedIndex) {
        Capture capture = captures.find(name);
        return capture == null ? null : new CaptureState(captures, capture, appliedIndex);
    }
}
