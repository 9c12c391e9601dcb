package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.AntiEntropyQuery;
import dev.tepui.storage.model.region.ItemVersionSummary;
import dev.tepui.storage.model.region.RegionalItem;
import dev.tepui.storage.model.region.VersionTimestamp;
import dev.tepui.storage.model.table.LocalIndexes;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Batches;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Scans the positions and version timestamps of a table's items and tombstones, group by group. Non-blocking. A stage
 * fails with {@link Groups.UnavailableException} if a group has split in the meantime; the scan must then restart.
 */
record TableVersionScanner(Groups groups, Table table) {
    private static final int PAGE_PLACES = 5_000;

    /** Limits how long one read hashes items. */
    private static final int PAGE_BYTES = 8 << 20;

    /** With items of the maximum size, one read hashes 25 MiB. */
    private static final int DIGESTS_PER_READ = 64;

    private static final int RESTAMP_BYTES = 512 << 10;

    private static final Bytes START = new Bytes(new byte[0]);

    /**
     * One page of positions.
     *
     * @param group the group that owns them
     * @param next the cursor of the next page; null after the last page
     */
    record Page(int group, List<ReadReply.StampedPlace> places, Bytes next) {}

    /** Returns the page at a cursor; null requests the first page. */
    CompletionStage<Page> from(Bytes beginOrNull) {
        int count = groups.count();
        BinaryReader begin =
                new BinaryReader(beginOrNull == null ? cursor(count, 0, START).array() : beginOrNull.array());
        if (begin.getVarint() != count) {
            return CompletableFuture.failedFuture(splitFailure());
        }
        int group = Math.toIntExact(begin.getVarint());
        Bytes after = new Bytes(begin.getBytes());
        Read read = new Read.GetPlacesWithDigests(table.number(), after, PAGE_PLACES, PAGE_BYTES);
        // A strong read, because versions missing from a stale replica would count as compared.
        return groups.read(group, read, true).thenApply(reply -> {
            if (!(reply instanceof ReadReply.PlacesAre are) || groups.count() != count) {
                throw splitFailure();
            }
            return new Page(group, are.places(), next(count, group, are.lastPlace()));
        });
    }

    /** Whether there is an item or a tombstone. Fails unless every group responds. */
    CompletionStage<Boolean> hasAny() {
        int count = groups.count();
        CompletionStage<Boolean> any = CompletableFuture.completedFuture(false);
        for (int group = 0; group < count; group++) {
            any = any.thenCombine(
                    groups.read(group, new Read.GetPlaces(table.number(), START, 1), true), (found, reply) -> {
                        if (!(reply instanceof ReadReply.PlacesAre are) || groups.count() != count) {
                            throw splitFailure();
                        }
                        return found || !are.places().isEmpty();
                    });
        }
        return any;
    }

    private static Bytes next(int count, int group, Bytes lastOrNull) {
        if (lastOrNull != null) {
            return cursor(count, group, lastOrNull);
        }
        return group + 1 < count ? cursor(count, group + 1, START) : null;
    }

    private static Bytes cursor(int count, int group, Bytes after) {
        return new Bytes(new BinaryWriter(16)
                .putVarint(count)
                .putVarint(group)
                .putBytes(after.array())
                .toByteArray());
    }

    private Groups.UnavailableException splitFailure() {
        return new Groups.UnavailableException("table " + table.name() + " was deleted, or a group was split");
    }

    /** Returns the region-independent summary of a local item version. */
    static ItemVersionSummary summaryOf(ReadReply.StampedPlace place) {
        return new ItemVersionSummary(
                KeyCodec.Key.at(place.place()).bytes(), place.stamp(), place.deletedMillis() == 0, place.digest());
    }

    /**
     * Finds the items of another region that have not arrived here, or that have different content with the same
     * version timestamp.
     */
    CompletionStage<AntiEntropyQuery.Missing> missing(AntiEntropyQuery.Find find) {
        KeyCodec codec = KeyCodec.of(table);
        List<KeyCodec.Key> keys =
                find.items().stream().map(item -> codec.place(item.key())).toList();
        Map<Integer, List<Bytes>> byGroup = keys.stream()
                .collect(Collectors.groupingBy(
                        key -> groups.groupOf(key.hash()),
                        Collectors.mapping(KeyCodec.Key::position, Collectors.toList())));
        Map<Bytes, ReadReply.StampedPlace> present = new ConcurrentHashMap<>();
        CompletableFuture<?>[] reads = byGroup.entrySet().stream()
                .map(part ->
                        readDigests(part.getKey(), part.getValue(), present).toCompletableFuture())
                .toArray(CompletableFuture[]::new);
        return CompletableFuture.allOf(reads).thenApply(read -> {
            List<Integer> missing = new ArrayList<>();
            List<AntiEntropyQuery.Conflict> conflicts = new ArrayList<>();
            for (int at = 0; at < keys.size(); at++) {
                ItemVersionSummary item = find.items().get(at);
                ReadReply.StampedPlace own = present.get(keys.get(at).position());
                if (item.isMissingAt(own == null ? null : own.stamp())) {
                    missing.add(at);
                } else if (own != null && own.stamp().equals(item.stamp()) && own.digest() != item.digest()) {
                    conflicts.add(new AntiEntropyQuery.Conflict(at, own.digest()));
                }
            }
            return new AntiEntropyQuery.Missing(missing, conflicts);
        });
    }

    private CompletionStage<Void> readDigests(int group, List<Bytes> places, Map<Bytes, ReadReply.StampedPlace> found) {
        CompletionStage<Void> done = CompletableFuture.completedFuture(null);
        for (List<Bytes> batch : Batches.of(places, DIGESTS_PER_READ)) {
            Read read = new Read.GetDigests(table.number(), batch);
            done = done.thenCompose(before -> groups.read(group, read, true)).thenAccept(reply -> {
                if (!(reply instanceof ReadReply.PlacesAre are)) {
                    throw splitFailure();
                }
                are.places().forEach(place -> found.put(place.place(), place));
            });
        }
        return done;
    }

    /**
     * Assigns items the version timestamp that makes their content win in all regions, see
     * {@link VersionTimestamp#repaired}. Skips items that have been written since. May process only a prefix of the
     * list; completes with the number of processed items, which is at least one.
     */
    CompletionStage<Integer> restamp(int group, List<ReadReply.StampedPlace> winners) {
        List<Bytes> places = winners.stream().map(ReadReply.StampedPlace::place).toList();
        return groups.read(group, new Read.GetVersions(table.number(), places, RESTAMP_BYTES), true)
                .thenCompose(reply -> {
                    if (!(reply instanceof ReadReply.VersionsAre are)) {
                        throw splitFailure();
                    }
                    List<Command.ArrivedItem> items = new ArrayList<>();
                    for (int at = 0; at < are.versions().size(); at++) {
                        RegionalItem version = are.versions().get(at);
                        ReadReply.StampedPlace winner = winners.get(at);
                        if (version != null && version.stamp().equals(winner.stamp())) {
                            items.add(new Command.ArrivedItem(
                                    KeyCodec.Key.at(winner.place()).hash(),
                                    new RegionalItem(
                                            version.key(),
                                            version.item(),
                                            winner.stamp().repaired(winner.digest()))));
                        }
                    }
                    Command restamp =
                            new Command.ReplicateItems(table.number(), items, LocalIndexes.of(table, Long.MAX_VALUE));
                    return groups.write(group, restamp).thenApply(written -> {
                        if (!(written instanceof Reply.Replicated)) {
                            throw splitFailure();
                        }
                        return are.versions().size();
                    });
                });
    }

    /** Applies a command about positions in the group that owns them. */
    CompletionStage<Void> write(int group, Command command) {
        return groups.write(group, command).thenAccept(reply -> {
            if (!(reply instanceof Reply.Done)) {
                throw splitFailure();
            }
        });
    }
}
