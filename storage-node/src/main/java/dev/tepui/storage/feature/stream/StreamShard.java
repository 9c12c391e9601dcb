package dev.tepui.storage.feature.stream;

import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.GroupLayout.Split;
import dev.tepui.storage.model.table.TableStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A shard of a stream: the records of one replication group until that group splits. A split closes the shard and opens
 * two child shards, one per resulting group. Shards are derived entirely from the groups' split history.
 *
 * @param beganAtMillis when the stream or the shard was created; later for children than for their parents
 * @param parentId the ID of the shard whose items it took over; null if it was created with the stream
 * @param from the exclusive start of its changes
 * @param to the inclusive end of its changes; null until the group splits
 * @param endedAtMillis when the group split; 0 if it has not
 */
record StreamShard(int group, long beganAtMillis, String parentId, Position from, Position to, long endedAtMillis) {
    /** The order of shard IDs, without building them, because every stream consumer constantly lists the shards. */
    private static final Comparator<StreamShard> BY_NAME =
            Comparator.comparingLong(StreamShard::beganAtMillis).thenComparingInt(StreamShard::group);

    /** All shards of a stream, in ID order. */
    static List<StreamShard> of(TableStream stream, GroupLayout layout) {
        List<StreamShard> ended = new ArrayList<>();
        List<StreamShard> present = new ArrayList<>();
        for (int group = 0; group < layout.initial(); group++) {
            present.add(first(stream, group));
        }
        for (Split split : layout.splits()) {
            if (!isDuring(stream, split)) {
                present.add(first(stream, split.child()));
                continue;
            }
            StreamShard parent = present.get(split.parent());
            ended.add(parent.endedBy(split));
            present.set(split.parent(), parent.child(split.parent(), split));
            present.add(parent.child(split.child(), split));
        }
        ended.addAll(present);
        ended.sort(BY_NAME);
        return ended;
    }

    /**
     * No split is planned while a stream is being enabled or disabled, but a stream may be requested between the plan
     * and the split. The closed shard may then be empty.
     */
    private static boolean isDuring(TableStream stream, Split split) {
        return split.atMillis() > stream.createdAtMillis()
                && (stream.disabledAtMillis() == 0 || split.atMillis() < stream.disabledAtMillis());
    }

    private static StreamShard first(TableStream stream, int group) {
        return new StreamShard(group, stream.createdAtMillis(), null, Position.START, null, 0);
    }

    private StreamShard endedBy(Split split) {
        return new StreamShard(group, beganAtMillis, parentId, from, Position.endOf(split.index()), split.atMillis());
    }

    /** This shard, closed by a very recent split at the given log index. */
    StreamShard endedAt(long index) {
        return new StreamShard(group, beganAtMillis, parentId, from, Position.endOf(index), endedAtMillis);
    }

    private StreamShard child(int of, Split split) {
        // The clocks of two leaders may differ, and clients read shards in ID order.
        long began = Math.max(split.atMillis(), beganAtMillis + 1);
        return new StreamShard(of, began, id(), Position.endOf(split.index()), null, 0);
    }

    /** The shard ID. Starts with the creation time, because clients order shards by ID. */
    String id() {
        return "shardId-" + padded(beganAtMillis, 20) + "-" + padded(group, 8);
    }

    /** Ten times faster than a format string. */
    private static String padded(long number, int digits) {
        String text = Long.toString(number);
        return "0".repeat(digits - text.length()) + text;
    }

    /** Whether reading after a position in the group continues in this shard. */
    boolean continuesAfter(Position position) {
        return !from.isAfter(position) && (to == null || to.isAfter(position));
    }

    /**
     * The position of a reader that has consumed a whole shard. It precedes the end, because the next shard starts
     * there.
     */
    static Position justBefore(Position end) {
        return new Position(end.index(), end.ordinal() - 1);
    }
}
